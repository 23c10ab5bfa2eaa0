package io.parley.released;

import io.parley.persistence.transaction.SettingRow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.NullMarked;

/** The files in a release's {@code h2.zip} or {@code postgresql.zip}, once it is unpacked. */
@NullMarked
public record SavedFiles(Path folder) {
  /** Stands for {@link #folder} in the audit's state, which names an archive by its full path. */
  public static final String FOLDER = "${folder}";

  public static SavedFiles unpack(Path zip, Path folder) throws IOException {
    Folders.unpack(zip, folder);
    SavedFiles saved = new SavedFiles(folder);
    if (Files.exists(saved.auditState())) {
      String state = Files.readString(saved.auditState());
      Files.writeString(saved.auditState(), state.replace(FOLDER, folder.toString()));
    }
    return saved;
  }

  /** The H2 database and its redo log. */
  public Path data() {
    return folder.resolve("data");
  }

  /**
   * As {@link #data}, but as if the node had been killed on this machine since it last started.
   * Elsewhere the node rightly suspects a power cut, and begins a new incarnation.
   */
  public Path dataAfterKill() throws SQLException {
    String url = "jdbc:h2:file:" + data().resolve("parley") + ";IFEXISTS=TRUE";
    try (Connection connection = DriverManager.getConnection(url, "sa", "sa");
        Statement statement = connection.createStatement()) {
      statement.executeUpdate(
          "update parley_setting set content = 'any' where name = '" + SettingRow.REDO_OPEN + "'");
      // From 1.2.0 on, a killed node's file would stay open in this process.
      statement.execute("set db_close_delay 0");
    }
    return data();
  }

  /** The PostgreSQL database. */
  public Path dump() {
    return folder.resolve("dump.sql");
  }

  /** The node's responses after its last write. */
  public Path recording() {
    return folder.resolve("recording.json");
  }

  public Path archive() {
    return folder.resolve("archive");
  }

  public Path export() {
    return folder.resolve("export.parley");
  }

  /** Only H2 has one. */
  public Path backup() {
    return folder.resolve("backup.mv.db");
  }

  /** The node's responses at the time of the export and the backup. */
  public Path earlierRecording() {
    return folder.resolve("recording-at-export.json");
  }

  /** A savepoint of the group {@code saved}. */
  public Path savepoint() {
    return folder.resolve("saved.savepoint");
  }

  public Path receipt() {
    return folder.resolve("receipt.tlog-proof");
  }

  /** One customer's part of the statement with this number, with its entries. */
  public Path customerFile(int number) {
    return folder.resolve("acme-" + number + ".statement.json");
  }

  /** A customer's part of a supplement that has a formula and a credit. */
  public Path creditFile() {
    return folder.resolve("acme-credit.statement.json");
  }

  /** As {@link #creditFile}, with the receipts of the corrections behind the credit. */
  public Path correctionsFile() {
    return folder.resolve("acme-corrections.statement.json");
  }

  /** As {@link #creditFile}, with nothing but the signed totals. */
  public Path totalsFile() {
    return folder.resolve("acme-totals.statement.json");
  }

  /** The secret of an API token or a link. */
  public Path token(String name) {
    return folder.resolve(name + ".token");
  }

  /** Asks for one witness. */
  public Path policy() {
    return folder.resolve("policy");
  }

  /** For a node that runs without its peer. */
  public Path policyWithoutWitnesses() {
    return folder.resolve("policy-without-witnesses");
  }

  /** Also has the keys of the node's sites. */
  public Path policyWithSites() {
    return folder.resolve("policy-with-sites");
  }

  /** What {@code parley audit} remembers of the node and of the archive. */
  public Path auditState() {
    return folder.resolve("parley-audit.json");
  }

  /** The input of {@code parley append}. */
  public Path appended() {
    return folder.resolve("visitors.jsonl");
  }

  /** Where {@code parley tail} stopped reading the appended lines. */
  public Path cursor() {
    return folder.resolve("visitors.cursor");
  }

  /** An application's H2 database, with a row in the client's outbox. */
  public String applicationUrl() {
    return "jdbc:h2:file:" + folder.resolve("application") + ";OPTIMIZE_REUSE_RESULTS=0";
  }
}
