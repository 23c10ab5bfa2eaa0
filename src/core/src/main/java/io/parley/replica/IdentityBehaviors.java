package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.replica.internal.dedup.CutIdentitiesCell;
import io.parley.replica.internal.dedup.IdWindowCell;
import io.parley.replica.internal.dedup.SourceCell;
import io.parley.replica.internal.identity.SourceNumbers;
import java.util.List;

/** The {@link KindBehavior}s of the cells with which identities outlive their entries. */
final class IdentityBehaviors {
  static final KindBehavior<IdWindowCell> WINDOW =
      new KindBehavior<>(IdWindowCell.KIND, "retention");

  static final KindBehavior<CutIdentitiesCell> CUT =
      new KindBehavior<>(CutIdentitiesCell.KIND, "retention") {
        @Override
        void deleteAgain(CutIdentitiesCell cell, Origin forked, WriteBatch batch) {
          batch.write(cell::tombstone);
        }

        /*
         * Drops a list of forked entries. Its versions now belong to the kept side, whose entries
         * it would hide.
         */
        @Override
        ForkedWrite forked(CutIdentitiesCell cell, ForkedSide side) {
          return cell.entries().stream().anyMatch(one -> side.isForked(EntryRef.of(one)))
              ? ForkedWrite.dropped(cell)
              : side.asDeclared(cell);
        }

        @Override
        public List<Hash> identities(CutIdentitiesCell cell) {
          return cell.parts().stream()
              .flatMap(part -> part.items().stream())
              .map(CutIdentitiesCell.Item::identity)
              .distinct()
              .toList();
        }
      };

  static final KindBehavior<SourceCell> SOURCE =
      new KindBehavior<>(SourceCell.KIND, "retention") {
        @Override
        public InSnapshot inSnapshot() {
          return InSnapshot.READ_FIRST;
        }

        @Override
        public SourceNumbers numbers(SourceCell cell) {
          return cell.numbers();
        }
      };

  private IdentityBehaviors() {}
}
