package io.parley.tlog;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** One signature line of a {@link SignedNote}. The bytes are not copied. */
public record NoteSignature(String name, int keyId, byte[] signature) {
  private static final String DASH = "\u2014";

  /** Refuses an invalid name. */
  public NoteSignature {
    Syntax.keyName(name);
  }

  /** Reads a line without its line feed. */
  public static NoteSignature parse(String line) {
    String[] parts = line.split(" ", -1);
    if (parts.length != 3 || !parts[0].equals(DASH)) {
      throw Syntax.invalid("signature line", line, "an em dash in UTF-8, a name and base64");
    }
    byte[] bytes = Syntax.bytes("signature", parts[2]);
    if (bytes.length <= Integer.BYTES) {
      throw Syntax.invalid("signature", parts[2], "a key id and a signature");
    }
    return new NoteSignature(
        parts[1],
        ByteBuffer.wrap(bytes).getInt(),
        Arrays.copyOfRange(bytes, Integer.BYTES, bytes.length));
  }

  /** Whether the line claims to be by this key. */
  public boolean isBy(VerifierKey key) {
    return name.equals(key.name()) && keyId == key.id();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof NoteSignature that
        && name.equals(that.name)
        && keyId == that.keyId
        && Arrays.equals(signature, that.signature);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(signature);
  }

  @Override
  public String toString() {
    return DASH
        + " "
        + name
        + " "
        + Syntax.base64(
            ByteBuffer.allocate(Integer.BYTES + signature.length)
                .putInt(keyId)
                .put(signature)
                .array());
  }
}
