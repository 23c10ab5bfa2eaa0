package io.parley.wire;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import io.parley.checkpoint.TransferMessage;
import io.parley.crdt.Origin;
import io.parley.gossip.Message;
import io.parley.gossip.Protocol;
import io.parley.wire.MalformedMessageException.Reason;
import io.parley.wire.proto.Envelope;
import java.io.IOException;

/**
 * Messages to bytes and back, in the format of {@code src/node/src/main/proto/parley.proto}. Safe
 * for use by several threads.
 *
 * <p>Decoding trusts nothing: the length is checked first, then the version, then the number of
 * parts, and only then is memory spent on the message. Memory use is bounded by a small multiple of
 * the size limit.
 */
public final class WireCodec {
  /** Deeper than {@code parley.proto} nests; protects the stack. */
  static final int MAX_DEPTH = 16;

  private static final Parser<Envelope> PARSER = DiscardUnknownFieldsParser.wrap(Envelope.parser());

  private final int maxBytes;

  /**
   * @param maxBytes the greatest length that is decoded, from 1
   */
  public WireCodec(int maxBytes) {
    if (maxBytes < 1) {
      throw new IllegalArgumentException("maxBytes: got " + maxBytes + ", want >= 1");
    }
    this.maxBytes = maxBytes;
  }

  /**
   * Encodes a message in at most {@link Message#weight} plus {@link Message#ENVELOPE_BYTES} bytes.
   * Does not check the size limit.
   */
  public byte[] encode(Message message) {
    return Encoding.envelope(message).toByteArray();
  }

  /** As {@link #encode(Message)} for a message of a transfer. */
  public byte[] encode(Origin sender, TransferMessage message) {
    return Encoding.envelope(sender, message).toByteArray();
  }

  /**
   * The message in {@code bytes}, which must not change any more.
   *
   * @throws MalformedMessageException if there is none that this node can take; nothing else is
   *     ever thrown
   */
  public Arrived decode(byte[] bytes) throws MalformedMessageException {
    if (bytes.length > maxBytes) {
      throw new MalformedMessageException(
          Reason.OVERSIZED, "message: got " + bytes.length + " bytes, want at most " + maxBytes);
    }
    try {
      requireVersion(input(bytes));
      FieldBudget.check(input(bytes));
      return Decoding.arrived(PARSER.parseFrom(input(bytes)), maxBytes);
    } catch (IOException e) {
      throw new MalformedMessageException(Reason.MALFORMED, "message: " + e.getMessage(), e);
    } catch (RuntimeException e) {
      // The records throw several kinds of exception for invalid values.
      throw new MalformedMessageException(Reason.INVALID, e.getMessage(), e);
    }
  }

  private static CodedInputStream input(byte[] bytes) {
    // Over immutable bytes, payloads are copied once, not twice.
    CodedInputStream input = UnsafeByteOperations.unsafeWrap(bytes).newCodedInput();
    input.enableAliasing(true);
    input.setRecursionLimit(MAX_DEPTH);
    return input;
  }

  private static void requireVersion(CodedInputStream input)
      throws IOException, MalformedMessageException {
    // A tag is the field's number, followed by three bits for its wire type.
    int field = input.readTag() >>> 3;
    if (field != Envelope.VERSION_FIELD_NUMBER) {
      throw new MalformedMessageException(
          Reason.MALFORMED, "message: got field " + field + " first, want the version");
    }
    long version = input.readUInt64();
    if (version != Protocol.VERSION) {
      throw new MalformedMessageException(
          Reason.WRONG_VERSION,
          "version: got " + Long.toUnsignedString(version) + ", want " + Protocol.VERSION);
    }
  }
}
