package io.parley.app.site;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.parley.app.site.proto.Ref;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Encodes and decodes the bodies that a site and headquarters exchange: protocol buffers, which are
 * compressed with gzip if they are large.
 */
public final class Wire {
  /** The highest version of a request. Version 1 has the same meaning. */
  public static final int VERSION = 2;

  public static final String MEDIA_TYPE = "application/vnd.parley.link";

  /** Far more than the largest commit with its proofs. */
  public static final int MAX_BYTES = 256 << 20;

  /** The size in bytes from which a body is compressed. */
  private static final int COMPRESS_FROM = 1024;

  private static final int BUFFER = 16 * 1024;

  /** Begins a gzip stream. No protocol buffer can begin with it. */
  private static final byte GZIP = 0x1f;

  private Wire() {}

  public static byte[] encode(MessageLite message) {
    if (message.getSerializedSize() < COMPRESS_FROM) {
      return message.toByteArray();
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new FastGzip(bytes)) {
      message.writeTo(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  private static final class FastGzip extends GZIPOutputStream {
    FastGzip(OutputStream out) throws IOException {
      super(out, BUFFER);
      def.setLevel(Deflater.BEST_SPEED);
    }
  }

  /**
   * Reads a body, or throws a {@link LinkException}.
   *
   * @param maxBytes the limit after decompression
   */
  public static <M> M decode(Parser<M> parser, byte[] body, int maxBytes) {
    try {
      if (body.length == 0 || body[0] != GZIP) {
        return parser.parseFrom(body);
      }
      try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(body), BUFFER)) {
        byte[] bytes = in.readNBytes(maxBytes);
        if (in.read() >= 0) {
          throw new LinkException(
              LinkException.INVALID,
              "body: got more than %d bytes after decompression, want fewer".formatted(maxBytes));
        }
        return parser.parseFrom(bytes);
      }
    } catch (IOException e) {
      throw new LinkException(
          LinkException.INVALID, "body: got no message of the link: " + e.getMessage(), e);
    }
  }

  /** Refuses a site that speaks another version. */
  public static void requireVersion(int version) {
    if (version < 1 || version > VERSION) {
      throw new LinkException(
          LinkException.INVALID,
          "version of the link: got %d, want %d. Upgrade headquarters before its sites"
              .formatted(version, VERSION));
    }
  }

  public static Ref ref(Origin origin, long version) {
    return Ref.newBuilder().setOrigin(origin.toString()).setVersion(version).build();
  }

  public static List<Ref> refs(VersionVector vector) {
    return vector.asMap().entrySet().stream()
        .map(one -> ref(one.getKey(), one.getValue()))
        .toList();
  }

  public static VersionVector vector(List<Ref> refs) {
    Map<Origin, Long> versions = new HashMap<>();
    refs.forEach(ref -> versions.merge(Origin.parse(ref.getOrigin()), ref.getVersion(), Math::max));
    return VersionVector.of(versions);
  }

  public static ByteString bytes(Hash hash) {
    return ByteString.copyFrom(hash.bytes());
  }

  public static Hash hash(ByteString bytes) {
    return Hash.of(bytes.toByteArray());
  }
}
