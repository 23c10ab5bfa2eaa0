package io.parley.app.product;

import java.util.Locale;

/** What happens next in a random run. The {@link Director} turns it into {@link Step}s. */
record Draw(Kind kind, long seed) {
  /** Each kind has a weight, which says how often it is drawn. */
  enum Kind {
    SEND(16),
    TICK(10),
    /** Hours pass, so ids are forgotten and periods end. */
    WAIT(5),
    /** All outages end, and the product is compared with the model. */
    REST(1),
    CLOSE(5),
    FORCE(4),
    /** A sale is sent again as it was. */
    RETRY(7),
    /** Another sale is sent with an id that was used before. */
    REUSE(6),
    UNREADABLE(3),
    ERASE_KEY(2),
    ERASE_ENTRY(3),
    SHOP_ERASES_KEY(2),
    SHOP_ERASES_ENTRY(2),
    EXPIRE(3),
    HARD_LIMIT(2),
    SHOP_HARD_LIMIT(2),
    ARCHIVE(2),
    CUT(1),
    /** The sink goes back to the beginning. */
    REWIND(1),
    /** The sink goes back by an hour, which may be less than its backlog. */
    SHORT_REWIND(2),
    DROP_TABLE(1),
    TABLE_OUTAGE(2),
    /** The view is deleted, or defined again. */
    REDEFINE(3),
    SPLIT(3),
    OFFLINE(3),
    CRASH(3),
    BACKUP(2),
    /** All nodes of headquarters go back to their backup. */
    RESTORE(1),
    RESTORE_NODE(1),
    RESTORE_SHOP(1),
    /** The zone's daylight saving time changes. */
    ZONE(1),
    /** The offset of a zone without daylight saving time changes. */
    STANDARD_TIME(1),
    /** A sale is voided or replaced, at its shop or at headquarters. */
    CORRECT(12),
    /** One sale is corrected on both sides of a split. */
    RIVALS(3),
    /** The view gets another price from a period on, perhaps while that period is closed. */
    REPRICE(3),
    /** All nodes lose the indexes of their views. */
    REBUILD(1),
    /** A node begins again with an empty disk. */
    NEW_NODE(1),
    /** A second view is defined, which has no periods. */
    PERIODLESS(2),
    /** Headquarters or a shop loses all disks, and is restored from its continuous backups. */
    LOSE_DISK(3),
    /** The same, but the backups lack the last seconds. The tills then send those again. */
    LOSE_SECONDS(2),
    /** A sale with a negative amount, which may be the whole of an earlier one. */
    REFUND(6);

    final int weight;

    Kind(int weight) {
      this.weight = weight;
    }

    /** Reads a name such as {@code hard-limit}. */
    static Kind named(String name) {
      return valueOf(name.strip().toUpperCase(Locale.ROOT).replace('-', '_'));
    }
  }
}
