package io.parley.tlog;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Changes that leave a receipt well-formed. It needs a payload, a path and a cosignature. */
enum Tampering {
  PAYLOAD("payload", "payload"),
  LONGER_PAYLOAD("payload", "payload"),
  SALT("payload", "payload"),
  /** Keeps the body's hash. */
  SALT_MOVED_INTO_PAYLOAD("payload", "payload"),
  LEAF("header was changed", "inclusion"),
  INDEX("index: got", "inclusion"),
  PATH("path", "inclusion"),
  SHORTER_PATH("path", "inclusion"),
  LONGER_PATH("path", "inclusion"),
  SIZE("size", "head: invalid signature"),
  ROOT("root", "head: invalid signature"),
  SIGNATURE("invalid signature", "head: invalid signature"),
  KEY_ID("unknown key", "head: note has no verifiable"),
  COSIGNATURE("invalid signature", "cosignature: invalid signature"),
  COSIGNATURE_TIME("invalid signature", "cosignature: invalid signature"),
  NO_COSIGNATURES("too few witnesses", "too few witnesses");

  /** Part of our message. */
  final String cause;

  /** The start of the Go verifier's. */
  final String causeInGo;

  Tampering(String cause, String causeInGo) {
    this.cause = cause;
    this.causeInGo = causeInGo;
  }

  String apply(String receipt) {
    List<String> lines = new ArrayList<>(receipt.lines().toList());
    int head = lines.indexOf("") + 1;
    int signature = lines.lastIndexOf("") + 1;
    int cosignature =
        IntStream.range(signature, lines.size())
            .filter(i -> lines.get(i).contains("/witness/"))
            .findFirst()
            .orElseThrow();
    switch (this) {
      case PAYLOAD -> change(lines, 1, bytes -> flipped(bytes, bytes.length - 1));
      case LONGER_PAYLOAD -> change(lines, 1, bytes -> Arrays.copyOf(bytes, bytes.length + 1));
      case SALT -> change(lines, 1, bytes -> flipped(bytes, body(bytes) + 2));
      case SALT_MOVED_INTO_PAYLOAD ->
          change(
              lines, 1, bytes -> ByteBuffer.wrap(bytes).putShort(body(bytes), (short) 0).array());
      case LEAF -> change(lines, 1, bytes -> flipped(bytes, body(bytes) - 1));
      case INDEX -> lines.set(2, "index " + (Long.parseLong(lines.get(2).substring(6)) - 1));
      case PATH -> change(lines, 3, bytes -> flipped(bytes, 0));
      case SHORTER_PATH -> lines.remove(head - 2);
      case LONGER_PATH -> lines.add(head - 1, lines.get(3));
      case SIZE -> lines.set(head + 1, Long.toString(Long.parseLong(lines.get(head + 1)) + 1));
      case ROOT -> change(lines, head + 2, bytes -> flipped(bytes, 0));
      case SIGNATURE -> change(lines, signature, bytes -> flipped(bytes, 40));
      case KEY_ID -> change(lines, signature, bytes -> flipped(bytes, 0));
      case COSIGNATURE -> change(lines, cosignature, bytes -> flipped(bytes, 50));
      case COSIGNATURE_TIME -> change(lines, cosignature, bytes -> flipped(bytes, 11));
      case NO_COSIGNATURES -> lines.subList(cosignature, lines.size()).clear();
    }
    return String.join("\n", lines) + "\n";
  }

  static byte[] flipped(byte[] bytes, int at) {
    byte[] copy = bytes.clone();
    copy[at] ^= 1;
    return copy;
  }

  private static int body(byte[] extra) {
    return 2 + ByteBuffer.wrap(extra).getChar();
  }

  /** Changes the base64 at the end of a line. */
  private static void change(List<String> lines, int at, UnaryOperator<byte[]> change) {
    String line = lines.get(at);
    int start = line.lastIndexOf(' ') + 1;
    byte[] bytes = change.apply(Base64.getDecoder().decode(line.substring(start)));
    lines.set(at, line.substring(0, start) + Base64.getEncoder().encodeToString(bytes));
  }
}
