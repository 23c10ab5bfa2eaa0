package io.parley.client;

import io.parley.client.internal.Arguments;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.Outcome;
import io.parley.client.internal.http.ItemJson;
import io.parley.client.internal.json.CheckingCodec;
import io.parley.client.internal.json.JsonObject;
import io.parley.client.internal.operation.Condition;
import io.parley.client.internal.operation.Expiry;
import io.parley.client.internal.operation.Item;
import io.parley.client.internal.operation.ItemType;
import io.parley.client.internal.operation.Operation;
import io.parley.client.internal.operation.Result;
import io.parley.client.internal.operation.Value;
import io.parley.client.internal.watch.Selector;
import io.parley.client.internal.write.Write;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A named value: of two writes at the same time, the later one wins on all nodes.
 *
 * @param <T> the values
 * @since 1.0.0
 */
public final class Register<T> {
  private final Nodes nodes;
  private final String name;
  private final Codec<T> codec;

  private final Expiry expires;

  Register(Nodes nodes, String name, Codec<T> codec) {
    this(nodes, name, codec, Expiry.NEVER);
  }

  private Register(Nodes nodes, String name, Codec<T> codec, Expiry expires) {
    this.nodes = nodes;
    this.name = Arguments.wellFormed(name);
    this.codec = codec;
    this.expires = expires;
  }

  /** The same register, with another replication level for writes. */
  public Register<T> withLevel(ReplicationLevel level) {
    return new Register<>(nodes.withLevel(level), name, codec, expires);
  }

  /**
   * The same register, but each value that it writes disappears after this time, by the node's
   * clock. That holds in batches too. A later write replaces the expiry.
   */
  public Register<T> expiringAfter(Duration time) {
    return new Register<>(nodes, name, codec, new Expiry.After(time));
  }

  /** As {@link #expiringAfter}, at a fixed time. */
  public Register<T> expiringAt(Instant time) {
    return new Register<>(nodes, name, codec, new Expiry.At(time));
  }

  /** Its name. */
  public String name() {
    return name;
  }

  /**
   * The value at the node that answers; empty if it was never written, was deleted or has expired.
   */
  public Optional<Stored<T>> get() {
    return nodes.items(ItemType.REGISTER).read(name, "", this::decoded);
  }

  /** As {@link #get}, without waiting. */
  public CompletableFuture<Optional<Stored<T>>> getAsync() {
    return nodes.items(ItemType.REGISTER).readAsync(name, "", this::decoded);
  }

  /** Writes a value unconditionally. Returns the stamp of the write. */
  public String put(T value) {
    return Outcome.of(putAsync(value));
  }

  /** As {@link #put}, without waiting. */
  public CompletableFuture<String> putAsync(T value) {
    return write(putting(value, Condition.NONE));
  }

  /**
   * Writes a value if the node that answers still has the write with this stamp. Otherwise throws a
   * {@link RefusedException} of status 412. Another node may have taken another write meanwhile:
   * then the later one wins.
   */
  public String replace(String stamp, T value) {
    return Outcome.of(replaceAsync(stamp, value));
  }

  /** As {@link #replace}, without waiting. */
  public CompletableFuture<String> replaceAsync(String stamp, T value) {
    return write(putting(value, new Condition.Unchanged(stamp)));
  }

  /** As {@link #replace}, but only if the register has no value yet. */
  public String create(T value) {
    return Outcome.of(createAsync(value));
  }

  /** As {@link #create}, without waiting. */
  public CompletableFuture<String> createAsync(T value) {
    return write(putting(value, Condition.ABSENT));
  }

  Operation putting(T value, Condition condition) {
    return new Operation.Put(name, encoded(value, codec), condition, expires);
  }

  /** The result has a copy of the bytes, because the caller may reuse its array before a commit. */
  static <T> Value encoded(T value, Codec<T> codec) {
    return new Value(codec.mediaType(), CheckingCodec.encodeReadable(value, codec).clone());
  }

  private CompletableFuture<String> write(Operation operation) {
    return nodes.write(Write.of(operation)).thenApply(result -> ((Result.Stamped) result).stamp());
  }

  /** Deletes the register. Succeeds even if it does not exist. */
  public void delete() {
    Outcome.of(deleteAsync());
  }

  /** As {@link #delete}, without waiting. The result is the stamp of the deletion. */
  public CompletableFuture<String> deleteAsync() {
    return write(new Operation.Delete(name));
  }

  /**
   * As {@link Counter#watch}; empty if it is not set, was deleted, has expired, or its writes were
   * lost.
   */
  public Watch watch(Consumer<Optional<Stored<T>>> listener) {
    return new Watch(
        nodes,
        Selector.name(Selector.Kind.REGISTER, name),
        (_, event) -> listener.accept(event.map(this::shown)));
  }

  Stored<T> shown(JsonObject event) {
    return decoded(ItemJson.of(ItemType.REGISTER, event));
  }

  Stored<T> decoded(Item register) {
    return decoded(((Item.RegisterValue) register).stored(), codec);
  }

  static <T> Stored<T> decoded(Stored<byte[]> bytes, Codec<T> codec) {
    return new Stored<>(
        codec.decode(bytes.value()), bytes.stamp(), bytes.timestamp(), bytes.expires());
  }

  /**
   * Wraps a codec so that a failure to decode names the value. The caller of a list could not
   * otherwise tell which of its values is unreadable.
   *
   * @param value describes the value in the message, such as {@code register "price"}
   */
  static <T> Codec<T> naming(String value, Codec<T> codec) {
    return Codec.of(
        codec.mediaType(),
        codec::encode,
        bytes -> {
          try {
            return codec.decode(bytes);
          } catch (RuntimeException e) {
            throw new IllegalStateException(
                "The codec cannot read the %s (%s). Check that the codec is the one that wrote it. If the value itself is wrong, write it anew or delete it"
                    .formatted(value, e),
                e);
          }
        });
  }
}
