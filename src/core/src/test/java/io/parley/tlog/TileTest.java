package io.parley.tlog;

import static io.parley.tlog.Failures.assertMalformed;
import static io.parley.tlog.VectorLog.HASHES;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TileTest {
  @ParameterizedTest
  @CsvSource({
    "0, 256, 000",
    "5, 1, 005.p/1",
    "999, 255, 999.p/255",
    "1000, 256, x001/000",
    "1234067, 8, x001/x234/067.p/8",
    "36028797018963967, 256, x036/x028/x797/x018/x963/967"
  })
  void pathsFollowTheStandard(long index, int width, String position) {
    assertEquals("tile/63/" + position, new Tile(63, index, width).path());
    assertEquals(new Tile(63, index, width), Tile.parse("tile/63/" + position));
    assertEquals("tile/entries/" + position, new Tile(0, index, width).bundlePath());
    assertEquals(new Tile(0, index, width), Tile.parseBundle("tile/entries/" + position));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "0/5",
        "00/005",
        "64/000",
        "-1/000",
        "0/x000/005",
        "0/001/000",
        "0/x001",
        "0/000/",
        "0/000.p/0",
        "0/000.p/01",
        "0/000.p/256",
        "0/000.p/257",
        "0/../000",
        "entries/000",
        "0/x999/x999/x999/x999/x999/x999/999"
      })
  void otherSpellingsAreRefused(String path) {
    assertMalformed("tile: got", () -> Tile.parse("tile/" + path));
  }

  @ParameterizedTest
  @CsvSource({
    "0/000.p/1, 1",
    "0/000, 256",
    "1/000.p/1, 256",
    "0/273.p/112, 70000",
    "1/001.p/17, 69888",
    "2/000.p/1, 65536",
    "7/000.p/1, 72057594037927936"
  })
  void existsFromItsLastEntryOn(String path, long size) {
    Tile tile = Tile.parse("tile/" + path);
    assertFalse(tile.existsAt(size - 1));
    assertTrue(tile.existsAt(size));
    assertTrue(tile.existsAt(Long.MAX_VALUE));
  }

  @Test
  void hugeTilesDoNotOverflow() {
    assertFalse(new Tile(8, 0, 1).existsAt(Long.MAX_VALUE));
    assertFalse(new Tile(0, 1L << 56, 1).existsAt(Long.MAX_VALUE));
  }

  @Test
  void aTileHoldsWholeHashes() {
    assertEquals(HASHES, Tile.decode(Tile.encode(HASHES)));
    assertMalformed("33 bytes", () -> Tile.decode(new byte[33]));
  }

  @Test
  void aBundleHoldsWholeEntries() {
    assertArrayEquals(
        new byte[] {0, 1, 7, 0, 0}, Bundle.encode(List.of(new byte[] {7}, new byte[0])));
    assertEquals(65_535, Bundle.decode(Bundle.encode(List.of(new byte[65_535]))).get(0).length);
    assertEquals(256, Bundle.decode(new byte[512]).size());
    assertMalformed("65536 bytes", () -> Bundle.encode(List.of(new byte[65_536])));
    assertMalformed("more than 256", () -> Bundle.decode(new byte[514]));
    assertMalformed("truncated", () -> Bundle.decode(new byte[1]));
    assertMalformed("truncated", () -> Bundle.decode(new byte[] {0, 2, 7}));
    assertMalformed("tile/entries/", () -> Tile.parseBundle("tile/0/000"));
  }
}
