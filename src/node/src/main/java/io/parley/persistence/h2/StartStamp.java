package io.parley.persistence.h2;

import io.parley.crdt.Origin;
import io.parley.persistence.transaction.Reads;
import io.parley.persistence.transaction.SettingRow;
import io.parley.persistence.transaction.Transactions;
import io.parley.replica.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Notices that an H2 database is a copy. Each start creates an empty file beside the database, and
 * records the file's time of change in the database. No copy keeps that time, and a database that
 * is put back alone has the time of an earlier start. A snapshot of the whole disk goes unnoticed.
 */
@NullMarked
public final class StartStamp {
  private StartStamp() {}

  /**
   * Stamps this start, and returns whether the origin was written in these very files.
   *
   * @param inherited the origin that the database has; empty if the node begins a new one
   */
  public static boolean renew(
      Path database, Optional<Origin> inherited, Reads reads, Transactions writes) {
    Path file =
        database.resolveSibling(
            database.getFileName().toString().replaceFirst("(\\.mv\\.db)?$", ".start"));
    // The record is the time, and then the origin that was found in a copy, if any. The node may
    // stop again before its first write has ended that origin.
    Optional<String> recorded =
        reads.read("the last start", em -> SettingRow.content(em, SettingRow.START));
    String suspect = inherited.map(origin -> " " + origin).orElse("");
    boolean same = false;
    try {
      String found = Files.exists(file) ? changed(file) : "none";
      same =
          recorded.isEmpty()
              || (recorded.get().split(" ", -1)[0].equals(found)
                  && !recorded.get().equals(found + suspect));
      Files.deleteIfExists(file);
      // A temporary file is closed to other users.
      Files.move(Files.createTempFile(file.toAbsolutePath().getParent(), "start", null), file);
      String stamp = changed(file) + (same ? "" : suspect);
      writes.write("record the start", em -> em.merge(new SettingRow(SettingRow.START, stamp)));
    } catch (IOException | StoreException e) {
      // A node must start on a full disk too.
      System.getLogger(StartStamp.class.getName())
          .log(
              System.Logger.Level.WARNING,
              "This start cannot be recorded, so the next may begin a new incarnation",
              e);
    }
    return same;
  }

  private static String changed(Path file) throws IOException {
    boolean unix = file.getFileSystem().supportedFileAttributeViews().contains("unix");
    return String.valueOf(Files.getAttribute(file, unix ? "unix:ctime" : "creationTime"));
  }
}
