package io.parley.node.revert;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.replica.CursorText;
import io.parley.replica.NamedCell;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;

/**
 * What a comparison with the present has shown. Its text goes to the caller, who sends it back to
 * revert. It has the same size for any number of names, and the node stores nothing.
 *
 * @param node the node that has made it
 * @param user the caller, whose rights decide what it has shown
 * @param snapshot the node whose snapshot it has read
 * @param root of that snapshot
 * @param seen the writes that the node had. A revert skips each item with a later write
 */
public record Preview(
    String node, String user, String snapshot, Hash root, NameFilter filter, VersionVector seen) {
  private static final int FIELDS = 8;

  /** Encodes the preview. Line breaks separate the fields, because no field can contain one. */
  public String text() {
    String fields =
        String.join(
            "\n",
            node,
            user,
            snapshot,
            root.hex(),
            filter.prefix(),
            String.valueOf(filter.exact()),
            Objects.toString(filter.type(), ""),
            CursorText.encode(seen));
    return Base64.getUrlEncoder().withoutPadding().encodeToString(fields.getBytes(UTF_8));
  }

  /** Empty for a text that no node has given. */
  public static Optional<Preview> parse(String text) {
    try {
      String[] fields = new String(Base64.getUrlDecoder().decode(text), UTF_8).split("\n", -1);
      if (fields.length != FIELDS) {
        return Optional.empty();
      }
      ValueType type = fields[6].isEmpty() ? null : ValueType.valueOf(fields[6]);
      return Optional.of(
          new Preview(
              fields[0],
              fields[1],
              fields[2],
              Hash.parse(fields[3]),
              new NameFilter(fields[4], Boolean.parseBoolean(fields[5]), type),
              CursorText.decode(ByteBuffer.wrap(Base64.getUrlDecoder().decode(fields[7])))));
    } catch (IllegalArgumentException | BufferUnderflowException e) {
      return Optional.empty();
    }
  }

  boolean hasSeen(NamedCell cell) {
    return cell.version() <= seen.get(cell.origin());
  }
}
