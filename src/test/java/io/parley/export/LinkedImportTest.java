package io.parley.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
}
