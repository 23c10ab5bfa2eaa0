package io.parley.app.site.service.transfer;

import io.parley.app.site.proto.EntryErasure;
import io.parley.entry.ErasureReach;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;

/**
 * An entry of this cluster that an erasure from the other end of a site link covers, and whether
 * the erasure reaches its whole event or only this version.
 */
record ErasedEntry(Entry entry, ErasureReach reach) {
  static ErasedEntry byKey(Entry entry) {
    return new ErasedEntry(entry, ErasureReach.byKey(entry));
  }

  static ErasedEntry namedBy(EntryErasure erasure, Entry entry) {
    return new ErasedEntry(
        entry,
        switch (erasure.getReach()) {
          case EVENT -> ErasureReach.EVENT;
          case VERSION -> ErasureReach.VERSION;
          case UNRECORDED, UNRECOGNIZED -> ErasureReach.UNRECORDED;
        });
  }

  EntryRef ref() {
    return EntryRef.of(entry);
  }
}
