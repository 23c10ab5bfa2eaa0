package io.parley.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.replica.PlainCell;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** An export with a kind of cell that declares no behavior. */
class PlainKindExportTest {
  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  @Test
  void theFileHoldsItsCellsAndANodeThatDoesNotListTheKindRefusesIt() {
    Site.World world = new Site.World(1);
    Site source = world.site("a");
    Site target = world.site("b");
    source.turn(batch -> batch.write(stamp -> new PlainCell(stamp, "view", "definition")));
    PlainCell cell = source.store.only(PlainCell.KIND, "view").orElseThrow();

    byte[] file = source.export();

    assertTrue(text(file).contains(text(cell.content())));
    String message =
        assertThrows(ExportException.class, () -> target.merge(file, true)).getMessage();
    assertTrue(message.contains("kind: got " + PlainCell.KIND.tag()), message);
    assertEquals(0, target.version().get(source.origin()));
  }
}
