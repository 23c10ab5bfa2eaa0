package io.parley.cli;

import io.parley.tlog.SignedNote;
import io.parley.tlog.TreeHead;

/** A note and the tree that its text names. */
record SignedHead(SignedNote note, TreeHead tree) {
  static SignedHead parse(String text) {
    SignedNote note = SignedNote.parse(text);
    return new SignedHead(note, TreeHead.parse(note.text()));
  }

  String name() {
    return tree.name();
  }

  long size() {
    return tree.size();
  }
}
