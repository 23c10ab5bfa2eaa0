package io.parley.wire;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import io.parley.replica.Limits;
import io.parley.wire.MalformedMessageException.Reason;
import io.parley.wire.proto.Envelope;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Counts a message's fields without keeping them. Two bytes can become a fifty-byte object, so a
 * length limit does not bound the memory for parsing.
 */
final class FieldBudget {
  /** The most fields, including nested ones, in a cell, a summary or a delta without its cells. */
  private static final int FIELDS = 12;

  private final CodedInputStream input;
  private int count;

  private FieldBudget(CodedInputStream input) {
    this.input = input;
  }

  /** The fields of the largest page, with the most cells and origins, plus its envelope. */
  static final int MAX = FIELDS * (Limits.MAX_PAGE_CELLS + Limits.MAX_MESSAGE_ORIGINS + 1);

  /** Refuses an envelope of more fields than {@link #MAX}. */
  static void check(CodedInputStream input) throws IOException, MalformedMessageException {
    new FieldBudget(input).walk(Envelope.getDescriptor(), 0);
  }

  private void walk(Descriptor message, int depth) throws IOException, MalformedMessageException {
    if (depth > WireCodec.MAX_DEPTH) {
      throw new MalformedMessageException(
          Reason.MALFORMED, "message: nested deeper than " + WireCodec.MAX_DEPTH);
    }
    for (int tag = input.readTag(); tag != 0; tag = input.readTag()) {
      if (++count > MAX) {
        throw new MalformedMessageException(
            Reason.OVERSIZED, "message: got more than " + MAX + " fields, want no more");
      }
      Descriptor nested = nested(message, tag);
      if (nested == null) {
        input.skipField(tag);
      } else {
        // A nested message is its length and its fields. Within the limit, its end reads as the tag
        // 0.
        int limit = input.pushLimit(input.readRawVarint32());
        walk(nested, depth + 1);
        input.checkLastTagWas(0);
        input.popLimit(limit);
      }
    }
  }

  /** The type of a field that is a message; null for any other and for an unknown one. */
  private static @Nullable Descriptor nested(Descriptor message, int tag) {
    if (WireFormat.getTagWireType(tag) != WireFormat.WIRETYPE_LENGTH_DELIMITED) {
      return null;
    }
    FieldDescriptor field = message.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
    return field != null && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
        ? field.getMessageType()
        : null;
  }
}
