package io.parley.node.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.merkle.Hash;
import io.parley.node.config.Limit;
import io.parley.node.error.MergeConflictException;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Write;
import io.parley.persistence.IdempotentAnswer;
import io.parley.persistence.StoredKeys;
import io.parley.persistence.wipe.RequestHash;
import io.parley.replica.WriteBatch;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes a write happen once for each key. The answer commits with the write, and a repeated request
 * gets it again. A refused write leaves its key unused. Thread-safe.
 */
public final class IdempotencyKeys {
  private final StoredKeys stored;
  private final Limit limit;

  IdempotencyKeys(StoredKeys stored, Limit limit) {
    this.stored = stored;
    this.limit = limit;
  }

  /**
   * Appends a restricted user's name to a key, so that nobody else can use it. A key that a client
   * sends has no space, so the two forms cannot collide.
   */
  public static String scoped(String key, @Nullable String tenant) {
    return tenant == null ? key : key + " " + tenant;
  }

  /**
   * The name under which a key is stored. A {@link #scoped} key is hashed, so that its length is
   * fixed and it does not show the user.
   */
  static String name(String key) {
    return key.indexOf(' ') < 0 ? key : "user " + Hash.sha256(key.getBytes(UTF_8)).hex();
  }

  /** The key as the client sent it, without the user that {@link #scoped} has appended. */
  private static String sent(String key) {
    return key.split(" ", 2)[0];
  }

  /**
   * The write under a key. It fails with {@link MergeConflictException} if the key was used for
   * another request.
   *
   * @param request identifies the request
   * @param write its result is the response to remember
   */
  public Write<String> once(String key, Hash request, Write<String> write) {
    return new Write<>(
        Operation.appending(
            write.operation().identities(),
            batch -> once(batch, key, request, () -> stage(batch, key, request, write)).response()),
        write.bytes());
  }

  /** Whether a request has succeeded under a key. Call it on the writer. */
  public boolean isUsed(String key) {
    return stored.find(name(key)).isPresent();
  }

  private static IdempotentAnswer stage(
      WriteBatch batch, String key, Hash request, Write<String> write) {
    String response = write.operation().stage(batch);
    // The response is the whole answer, so the range of entries (0, 1, 0) is only a valid dummy.
    return new IdempotentAnswer(
        name(key), request, batch.current(), 0, 1, 0, batch.now(), response);
  }

  /** The earlier answer under the key, or else that of {@code write}. Runs on the writer. */
  IdempotentAnswer once(
      WriteBatch batch, String key, Hash request, Supplier<IdempotentAnswer> write) {
    Map<String, IdempotentAnswer> pending = batch.attached(IdempotentAnswer.class);
    Optional<IdempotentAnswer> earlier =
        Optional.ofNullable(pending.get(name(key)))
            .or(() -> stored.find(name(key)))
            .or(() -> unscoped(key, request));
    if (earlier.isPresent()) {
      if (!RequestHash.matches(earlier.get().request(), request)) {
        if (RequestHash.isWiped(earlier.get().request())) {
          throw new MergeConflictException(
              "Idempotency-Key: got \"%s\", which wrote an entry that has since been erased or has expired, want a fresh key for each request"
                  .formatted(sent(key)));
        }
        throw new MergeConflictException(
            "Idempotency-Key: got \""
                + sent(key)
                + "\" with another request than before, want a fresh key for each request");
      }
      return earlier.get();
    }
    limit.require(stored.count() + pending.size(), 1);
    IdempotentAnswer answer = write.get();
    batch.attach(answer);
    return answer;
  }

  /** Looks for the key without its user, as it was stored before an upgrade or a restriction. */
  private Optional<IdempotentAnswer> unscoped(String key, Hash request) {
    return key.indexOf(' ') < 0
        ? Optional.empty()
        : stored.find(sent(key)).filter(one -> RequestHash.matches(one.request(), request));
  }
}
