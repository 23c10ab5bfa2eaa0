package io.parley.archive.store;

import io.parley.archive.ArchiveException;
import io.parley.archive.ObjectStore;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.utils.Md5Utils;

/**
 * An archive in a bucket of Amazon S3 or a compatible service that has conditional writes. {@link
 * #get} and {@link #list} need no right to write.
 */
public final class S3Store implements ObjectStore, AutoCloseable {
  private static final System.Logger LOG = System.getLogger(S3Store.class.getName());

  /** The most that S3 lists at once. */
  private static final int PAGE = 1000;

  private final S3Options options;
  private final String root;
  private final S3Client client;
  private final AtomicBoolean warnedOfVersions = new AtomicBoolean();
  private volatile boolean conditionalWritesVerified;

  /** Ceph's gateway and DigitalOcean Spaces match an ETag only without its quotes. */
  private volatile boolean unquoted;

  /** Sends no request. */
  public S3Store(S3Options options) {
    this.options = options;
    this.root = options.prefix().isEmpty() ? "" : options.prefix() + "/";
    this.client = S3Clients.create(options);
  }

  @Override
  public String name() {
    return options.toString();
  }

  /**
   * Lists the bucket. Until the check has succeeded once, it also tests conditional writes on a
   * temporary object.
   */
  @Override
  public void check() {
    list("", "", 1);
    if (!conditionalWritesVerified) {
      probe();
      conditionalWritesVerified = true;
    }
  }

  /**
   * Tests that the service enforces conditional writes. If it ignored the conditions, a slow upload
   * could bring back an erased body.
   */
  private void probe() {
    // Not a valid key, so no listing shows one that a crash left.
    String key = "!probe-" + UUID.randomUUID();
    write(key, new byte[] {1}, null, false);
    try {
      String tag =
          read(key)
              .orElseThrow(
                  () -> unavailable("the store does not return what was just written", null))
              .tag();
      // Try ETags with their quotes, and then without. Both wrong conditions must be refused: that
      // the object is absent, and that it has an ETag of zeros. The right ETag must be accepted.
      for (boolean bare : List.of(false, true)) {
        if (write(key, new byte[] {2}, null, bare)
            || write(key, new byte[] {2}, '"' + "0".repeat(32) + '"', bare)) {
          throw unavailable(
              "the store ignores If-None-Match or If-Match, want one with conditional writes",
              null);
        }
        if (write(key, new byte[] {3}, tag, bare)) {
          unquoted = bare;
          return;
        }
      }
      throw unavailable(
          "the store refuses If-Match with the right ETag, want one with conditional writes", null);
    } finally {
      remove(key);
    }
  }

  @Override
  public Optional<Stored> get(String key) {
    return read(Keys.require(key));
  }

  private Optional<Stored> read(String key) {
    Optional<Stored> whole;
    try {
      // The timeout covers the body only within a transformer.
      whole =
          client.getObject(
              request -> request.bucket(options.bucket()).key(root + key), S3Store::download);
    } catch (RuntimeException e) {
      if (lacksKey(e)) {
        return Optional.empty();
      }
      throw failed("cannot read " + key, e);
    }
    return Optional.of(whole.orElseThrow(() -> Keys.tooLarge(this, key)));
  }

  /** Empty if the object is too large. */
  private static Optional<Stored> download(GetObjectResponse response, AbortableInputStream body)
      throws IOException {
    Long length = response.contentLength();
    if (length != null && length > MAX_BYTES) {
      return Optional.empty();
    }
    byte[] bytes = body.readNBytes(MAX_BYTES + 1);
    // The JDK takes a broken connection for the end of the body.
    if (length != null && bytes.length != length) {
      throw new EOFException(
          "the answer ended after %s of %s bytes".formatted(bytes.length, length));
    }
    if (response.eTag() == null) {
      throw new IllegalStateException("it has no ETag");
    }
    return bytes.length > MAX_BYTES
        ? Optional.empty()
        : Optional.of(new Stored(bytes, response.eTag()));
  }

  @Override
  public boolean put(String key, byte[] bytes, @Nullable String tag) {
    Keys.requireWritable(Keys.require(key), bytes);
    if (!conditionalWritesVerified) {
      check();
    }
    return write(key, bytes, tag, unquoted);
  }

  private boolean write(String key, byte[] bytes, @Nullable String tag, boolean bare) {
    PutObjectRequest request =
        PutObjectRequest.builder()
            .bucket(options.bucket())
            .key(root + key)
            .contentMD5(Md5Utils.md5AsBase64(bytes))
            .ifMatch(tag != null && bare ? tag.replace("\"", "") : tag)
            .ifNoneMatch(tag == null ? "*" : null)
            .build();
    try {
      String version = client.putObject(request, RequestBody.fromBytes(bytes)).versionId();
      // A version id shows that the bucket keeps old versions, unless it is the text "null", which
      // S3 gives to an object without versioning.
      if (version != null && !version.equals("null") && !warnedOfVersions.getAndSet(true)) {
        LOG.log(
            System.Logger.Level.WARNING,
            "Archive {0}: the bucket keeps old versions, and so erased and expired bodies. Let a lifecycle rule delete them",
            name());
      }
      return true;
    } catch (RuntimeException e) {
      if (lostRace(e) || (tag != null && lacksKey(e)) || wasRefusedEarly(e, key, tag)) {
        return false;
      }
      throw failed("cannot write " + key, e);
    }
  }

  @Override
  public void delete(String key) {
    remove(Keys.require(key));
  }

  private void remove(String key) {
    try {
      client.deleteObject(request -> request.bucket(options.bucket()).key(root + key));
    } catch (RuntimeException e) {
      if (!lacksKey(e)) {
        throw failed("cannot delete " + key, e);
      }
    }
  }

  @Override
  public List<String> list(String prefix, String after, int max) {
    Keys.requirePrefix(prefix);
    if (after.compareTo(prefix) > 0 && !after.startsWith(prefix)) {
      // SeaweedFS would answer with keys outside the prefix.
      return List.of();
    }
    List<String> keys = new ArrayList<>();
    ListObjectsV2Request.Builder request =
        ListObjectsV2Request.builder()
            .bucket(options.bucket())
            .prefix(root + prefix)
            .startAfter(after.compareTo(prefix) > 0 ? root + after : null);
    try {
      String token = null;
      while (keys.size() < max) {
        request.continuationToken(token).maxKeys(Math.min(PAGE, max - keys.size()));
        ListObjectsV2Response page = client.listObjectsV2(request.build());
        page.contents().stream()
            .map(object -> object.key())
            .filter(key -> key.startsWith(root + prefix))
            .map(key -> key.substring(root.length()))
            .filter(Keys::isValid)
            .forEach(keys::add);
        if (page.isTruncated() == null) {
          throw new IllegalStateException("it is not a listing");
        }
        if (!page.isTruncated()) {
          break;
        }
        if (page.nextContinuationToken() == null || page.nextContinuationToken().equals(token)) {
          throw new IllegalStateException("the listing does not advance");
        }
        token = page.nextContinuationToken();
      }
    } catch (RuntimeException e) {
      throw failed("cannot list", e);
    }
    return Collections.unmodifiableList(keys);
  }

  @Override
  public void close() {
    client.close();
  }

  /**
   * Whether S3 says that the key does not exist. A 404 without that code may mean a missing bucket
   * or a wrong endpoint.
   */
  private static boolean lacksKey(RuntimeException e) {
    return e instanceof S3Exception answer && S3Problems.code(answer).equals("NoSuchKey");
  }

  /**
   * Whether a write that ended in a broken connection has in fact failed its condition, as a read
   * of the object shows. A store may refuse a condition and close while a large body is still being
   * sent, which hides its response.
   */
  private boolean wasRefusedEarly(RuntimeException e, String key, @Nullable String tag) {
    try {
      return e.getCause() instanceof IOException
          && !(e.getCause() instanceof InterruptedIOException)
          && !Objects.equals(tag, read(key).map(Stored::tag).orElse(null));
    } catch (ArchiveException unreadable) {
      e.addSuppressed(unreadable);
      return false;
    }
  }

  private static boolean lostRace(RuntimeException e) {
    return e instanceof S3Exception answer
        && (answer.statusCode() == 412
            || Set.of("ConditionalRequestConflict", "OperationAborted")
                .contains(S3Problems.code(answer)));
  }

  private ArchiveException failed(String what, RuntimeException e) {
    return unavailable(what + ": " + S3Problems.describe(e, options), e);
  }

  private ArchiveException unavailable(String problem, @Nullable Throwable cause) {
    return new ArchiveException(ArchiveException.Kind.UNAVAILABLE, name(), problem, cause);
  }
}
