package io.parley.cli;

import io.parley.merkle.Frontier;
import io.parley.merkle.Hash;
import io.parley.tlog.SignedNote;
import io.parley.tlog.Tile;
import io.parley.tlog.TreeHead;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A log's signed head: the note with its signatures, and the size and root hash that its text
 * names.
 *
 * @param subtrees the roots of its complete subtrees from left to right, or none if unknown. With
 *     them, most of the tree can be linked to a later one after its lowest tile is pruned
 */
record SignedHead(SignedNote note, TreeHead tree, List<Hash> subtrees) {
  static SignedHead parse(String text) {
    SignedNote note = SignedNote.parse(text);
    return new SignedHead(note, TreeHead.parse(note.text()), List.of());
  }

  /** Refuses subtrees that do not give the signed root. */
  SignedHead with(List<Hash> roots) {
    if (!roots.isEmpty() && !frontier(roots).root().equals(tree.root())) {
      throw new IllegalArgumentException("the subtrees of " + name() + " do not fit its head");
    }
    return new SignedHead(note, tree, roots);
  }

  private Frontier frontier(List<Hash> roots) {
    byte[] hashes = Tile.encode(roots);
    return Frontier.decode(
        ByteBuffer.allocate(Long.BYTES + hashes.length).putLong(size()).put(hashes).array());
  }

  String name() {
    return tree.name();
  }

  long size() {
    return tree.size();
  }
}
