package io.parley.api.response;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.api.text.Json;
import io.parley.merkle.Hash;
import io.parley.node.DataServices;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Write;
import io.parley.persistence.wipe.RequestHash;
import io.parley.persistence.wipe.StoredResponses;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A write with the body of its response, so that both can be put under an idempotency key.
 *
 * @param minimalJson the body for a caller that prefers a minimal one
 * @param request the operation's name and arguments, as bytes or with a stable {@code toString}.
 *     Their hash is stored with the key, so changing their form in a release turns a retry after an
 *     upgrade into a conflict
 */
@NullMarked
public record DataWrite<T>(
    Write<T> write,
    Function<T, JsonObjectBuilder> json,
    Function<T, JsonObjectBuilder> minimalJson,
    List<?> request) {
  /** A write whose response has only one form. */
  public DataWrite(Write<T> write, Function<T, JsonObjectBuilder> json, List<?> request) {
    this(write, json, json, request);
  }

  /**
   * This write with its minimal response. The fingerprint stays the same, so a repeat gets the
   * response in the form that was stored first.
   */
  public DataWrite<T> minimal() {
    return new DataWrite<>(write, minimalJson, request);
  }

  /**
   * The write to commit, under an idempotency key if there is one. Its result supplies the
   * response's body. Only with a key is that built during the commit, because it must be stored for
   * retries.
   */
  public Write<Supplier<JsonObjectBuilder>> under(@Nullable String key, DataServices data) {
    if (key == null) {
      return map(write, result -> () -> json.apply(result));
    }
    return map(remembered(key, data), JsonBody::of);
  }

  /** The write under a key. Its result is the body, as the first request and each retry get it. */
  public Write<String> remembered(String key, DataServices data) {
    Write<String> rendered =
        map(
            write,
            result ->
                StoredResponses.withoutIdentities(
                    new String(Json.bytes(json.apply(result)), UTF_8)));
    return data.log().keys().once(key, fingerprint(), rendered);
  }

  public CompletionStage<Supplier<JsonObjectBuilder>> commit(
      @Nullable String key, DataServices data) {
    return data.batches().commit(under(key, data));
  }

  private static <A, B> Write<B> map(Write<A> write, Function<A, B> function) {
    return new Write<>(
        Operation.appending(
            write.operation().identities(),
            batch -> function.apply(write.operation().stage(batch))),
        write.bytes());
  }

  /**
   * Hashes the request, to detect a key that is reused for another one. The hash cannot equal an
   * append's, which begins with a media type instead of an operation's name.
   */
  private Hash fingerprint() {
    Hash content =
        Hash.sha256(
            request.stream()
                .map(part -> part instanceof byte[] bytes ? bytes : part.toString().getBytes(UTF_8))
                .map(bytes -> Hash.sha256(bytes).bytes())
                .toArray(byte[][]::new));
    return RequestHash.of(
        content,
        request.stream()
            .map(part -> String.valueOf(part instanceof byte[] bytes ? bytes.length : part))
            .collect(Collectors.joining("\n")));
  }
}
