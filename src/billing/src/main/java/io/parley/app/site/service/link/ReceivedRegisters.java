package io.parley.app.site.service.link;

import io.parley.app.site.proto.Rules;
import io.parley.app.site.service.transfer.SharedRecords;
import io.parley.replica.Changes;
import io.parley.replica.Store;
import java.util.List;

/**
 * Guards the registers that headquarters sends, at a site's node that has no link. Thread-safe. It
 * keeps their prefixes in memory, because an application's thread asks, which must read no file.
 */
public final class ReceivedRegisters {
  private final SharedRecords records;
  private volatile List<String> prefixes;

  public ReceivedRegisters(Store store) {
    this.records = new SharedRecords(store, () -> 0);
    this.prefixes = stored();
  }

  private List<String> stored() {
    return records
        .read(LinkRecords.RULES, Rules.parser())
        .latest()
        .<List<String>>map(Rules::getRegistersList)
        .orElse(List.of());
  }

  public void committed(Changes changes) {
    if (changes.put().stream().anyMatch(cell -> cell.name().equals(LinkRecords.RULES))) {
      prefixes = stored();
    }
  }

  /** As {@link LocalWriteGuard#requireOwn}, but it leaves all deletions there to the servers. */
  public void requireOwn(String register) {
    LocalWriteGuard.requireOutside(prefixes, register);
  }
}
