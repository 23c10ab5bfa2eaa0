package io.parley.client.internal.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.checkpoint.Chunk;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StateTableTest {
  private static final HexFormat HEX = HexFormat.of();

  private final StateTable table = new StateTable();

  private byte[] image() {
    return table.bytes().read(0, table.bytes().size());
  }

  @Test
  void theLayoutIsAsDocumented() {
    table.set("a", new byte[] {'1'});
    table.set("b", new byte[] {'2'});
    table.set("a", new byte[] {'1', '0'});
    assertEquals("504b5631" + "00000000" + "02016232" + "0202613130", HEX.formatHex(image()));
    table.set("c", new byte[] {'3'});
    table.set("a", null);
    assertEquals("504b5631" + "02016333" + "02016232", HEX.formatHex(image()));
    table.set("c", null);
    table.set("b", null);
    assertEquals(0, table.bytes().size());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void changedChunksRebuildTheMapAndTheNodesRoot(int seed) {
    Random random = new Random(seed);
    Map<String, ByteBuffer> expected = new HashMap<>();
    byte[] atNode = {};
    for (int round = 0; round < 60; round++) {
      for (int i = random.nextInt(30); i >= 0; i--) {
        String key = "€".repeat(random.nextInt(60));
        byte[] value = new byte[random.nextInt(random.nextInt(8) == 0 ? 150_000 : 4)];
        random.nextBytes(value);
        boolean remove = round > 0 && random.nextInt(3) == 0;
        table.set(key, remove ? null : value);
        expected.compute(key, (_, old) -> remove ? null : ByteBuffer.wrap(value));
      }
      if (round % 10 == 9) {
        int used = table.usedBytes();
        table.compact();
        assertEquals(used, table.bytes().size());
      }
      atNode = Arrays.copyOf(atNode, table.bytes().size());
      BitSet changed = table.bytes().changedChunks();
      ByteBuffer upload = ByteBuffer.wrap(table.bytes().copy(changed));
      List<Hash> leaves = new ArrayList<>();
      for (int at = 0; at < atNode.length; at += Chunk.SIZE) {
        int length = Math.min(Chunk.SIZE, atNode.length - at);
        if (changed.get(at / Chunk.SIZE)) {
          upload.get(atNode, at, length);
        }
        leaves.add(MerkleTree.leafHash(Arrays.copyOfRange(atNode, at, at + length)));
      }
      table.bytes().markStored();
      assertEquals(HEX.formatHex(MerkleTree.root(leaves).bytes()), table.bytes().root());
      StateTable restored = StateTable.parse("s", new StateBytes(atNode));
      Map<String, ByteBuffer> actual = new HashMap<>();
      restored.forEach((key, value) -> actual.put(key, ByteBuffer.wrap(value)));
      assertEquals(expected, actual);
      assertEquals(table.usedBytes(), restored.usedBytes());
    }
  }

  @Test
  void aValueThatGrowsMovesNoOther() {
    for (int i = 0; i < 10_000; i++) {
      table.set("key" + i, new byte[100]);
    }
    table.bytes().markStored();
    table.set("key7", new byte[101]);
    assertEquals("{0, 16}", table.bytes().changedChunks().toString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "7b7d",
        "7b226122",
        "504b5631020561",
        "504b5631ffffffffff01",
        "504b563102ffffffff0761",
        "504b5631020061020061"
      })
  void otherLayoutsAreRefused(String hex) {
    StateBytes bytes = new StateBytes(HEX.parseHex(hex));
    assertThrows(IllegalStateException.class, () -> StateTable.parse("s", bytes));
  }

  @Test
  void aKeyThatWouldNotSurviveARestoreIsRefused() {
    assertThrows(IllegalArgumentException.class, () -> table.set("\ud800", new byte[0]));
    assertEquals(0, table.bytes().size());
  }
}
