package io.parley.tlog;

import io.parley.merkle.Hash;

/** A log's name, size and root: the text of a C2SP checkpoint. */
public record TreeHead(String name, long size, Hash root) {
  /** Reads a note's text. Lines after the third are ignored. */
  public static TreeHead parse(String text) {
    String[] lines = text.split("\n", -1);
    if (lines.length < 4 || !text.endsWith("\n") || lines[0].isEmpty() || text.contains("\n\n")) {
      throw Syntax.invalid("head", text, "three lines: name, size and root");
    }
    return new TreeHead(lines[0], Syntax.number("size", lines[1]), Syntax.hash("root", lines[2]));
  }

  /** The text that is signed. */
  public String text() {
    return name + "\n" + size + "\n" + Syntax.base64(root.bytes()) + "\n";
  }
}
