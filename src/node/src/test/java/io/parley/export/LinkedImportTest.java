package io.parley.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import org.junit.jupiter.api.Test;

class LinkedImportTest {
  @Test
  void aShopsFileIsRefusedOnceItsLinkHasSentThoseEntries() {
    Site.World world = new Site.World(1);
    Site headquarters = world.site("hq");
    Site shop = world.site("shop");
    headquarters.append(1, "copy");
    shop.append(3, "sale");
    headquarters.linked.put(shop.replica().state().current(), "berlin");

    String message =
        assertThrows(ExportException.class, () -> headquarters.merge(shop.export(), true))
            .getMessage();
    assertTrue(message.contains("its link with berlin"), message);
    assertEquals(1, headquarters.entries().size());
  }

  @Test
  void aFileFromBeforeAForkIsRefusedOnceTheLinkHasSentALaterLogOfItsNode() {
    Site.World world = new Site.World(1);
    Site headquarters = world.site("hq");
    Site shop = world.site("shop");
    headquarters.append(1, "copy");
    shop.append(3, "sale");
    headquarters.linked.put(new Origin("shop", 100), "berlin");

    String message =
        assertThrows(ExportException.class, () -> headquarters.merge(shop.export(), true))
            .getMessage();
    assertTrue(message.contains("link with berlin has brought entries of another log"), message);
    assertEquals(1, headquarters.entries().size());
  }

  @Test
  void aFileWithoutNewEntriesIsTakenWhateverTheLinkHasSent() {
    Site.World world = new Site.World(1);
    Site headquarters = world.site("hq");
    Site shop = world.site("shop");
    shop.append(3, "sale");
    headquarters.merge(shop.export(), true);
    headquarters.linked.put(new Origin("shop", 100), "berlin");
    shop.write(batch -> batch.increment("c", 1));

    headquarters.merge(shop.export(), true);
    Origin log = shop.replica().state().current();
    assertEquals(shop.replica().state().version(log), headquarters.replica().state().version(log));
  }
}
