package io.parley.tlog;

import io.parley.merkle.Hash;

/** A log's name, size and root: the text of a C2SP checkpoint. */
public record TreeHead(String name, long size, Hash root) {
  /** Refuses values whose text would be read as another head, or as none. */
  public TreeHead {
    if (name.isEmpty() || name.contains("\n")) {
      throw Syntax.invalid("log name", name, "one line that is not empty");
    }
    if (size < 0) {
      throw new IllegalArgumentException("size: got " + size + ", want 0 or more");
    }
  }

  /** Reads a note's text. Lines after the third are ignored. */
  public static TreeHead parse(String text) {
    String[] lines = text.split("\n", -1);
    if (lines.length < 4 || !text.endsWith("\n") || text.contains("\n\n")) {
      throw Syntax.invalid("head", text, "three lines: name, size and root");
    }
    return new TreeHead(lines[0], Syntax.number("size", lines[1]), Syntax.hash("root", lines[2]));
  }

  /** The text that is signed. */
  public String text() {
    return name + "\n" + size + "\n" + Syntax.base64(root.bytes()) + "\n";
  }
}
