package io.parley.persistence.admin;

import io.parley.persistence.transaction.Reads;
import io.parley.persistence.transaction.SettingRow;
import io.parley.persistence.transaction.Statements;
import io.parley.persistence.transaction.Transactions;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Copies a node's unreplicated rows to and from a backup: its users, peers, settings, signing key,
 * audit log and idempotency keys. The rows are written in batches that name their table and
 * columns. So a backup can be restored to H2 or PostgreSQL, and to a later schema whose new columns
 * have defaults.
 */
public record LocalRows(Reads reads, Transactions transactions) {
  private static final int BATCH = 2000;
  private static final String ANSWERS = "parley_idempotent_answer";
  private static final String USERS = "parley_user";

  /** One of the node's own users, as in {@link UserRow}. */
  public record User(String name, List<String> roles, String password, @Nullable String rights) {
    /** It leaves the password's hash out. */
    @Override
    public String toString() {
      return name;
    }
  }

  /** The first column of each table is its key. */
  private record Batch(String table, List<String> columns, List<@Nullable Object[]> rows) {}

  /** Writes the node's own users, its peers, its stored settings and its signing key. */
  public void writeSmallTables(DataOutputStream out) throws IOException {
    write(query(USERS, "order by name"), out);
    write(query("parley_peer", "order by node"), out);
    write(query("parley_signing", "where name = 'seed'"), out);
    Batch settings = query("parley_setting", "order by name");
    settings.rows().removeIf(row -> SettingRow.OWN.contains(row[0]));
    write(settings, out);
  }

  public long lastAuditEvent() {
    return number("select max(id) from parley_audit");
  }

  public void writeAudit(long after, DataOutputStream out) throws IOException {
    write(query("parley_audit", "where id > ?", after), out);
  }

  /** When the latest idempotency key was used, or 0. */
  public long lastAnswer() {
    return number("select max(created) from " + ANSWERS);
  }

  /** Writes the responses to the idempotency keys that were used in a range of time. */
  public void writeAnswers(long after, long upTo, DataOutputStream out) throws IOException {
    for (long from = after; from < upTo; ) {
      // Find the time of the row that lies one batch ahead; 0 if fewer are left. The batch takes
      // all rows up to that time, because the keys of one commit share their time and could not be
      // split by it.
      long next =
          number(
              "select created from "
                  + ANSWERS
                  + " where created > ? order by created offset "
                  + BATCH
                  + " rows fetch first 1 rows only",
              from);
      long to = next == 0 ? upTo : Math.min(next, upTo);
      write(query(ANSWERS, "where created > ? and created <= ?", from, to), out);
      from = to;
    }
  }

  private long number(String sql, Object... parameters) {
    List<Long> found =
        reads.read(
            "a backup's rows", em -> Statements.query(em, sql, row -> row.getLong(1), parameters));
    return found.isEmpty() ? 0 : found.get(0);
  }

  private Batch query(String table, String rest, Object... parameters) {
    List<String> columns = new ArrayList<>();
    Statements.RowMapper<@Nullable Object[]> values =
        row -> {
          @Nullable Object[] all = new Object[row.getMetaData().getColumnCount()];
          for (int i = 0; i < all.length; i++) {
            all[i] = row.getObject(i + 1);
            // This holds only in the first row, so the names are collected once.
            if (columns.size() == i) {
              columns.add(row.getMetaData().getColumnName(i + 1));
            }
          }
          return all;
        };
    String sql = "select * from " + table + " " + rest;
    return new Batch(
        table, columns, reads.read(table, em -> Statements.query(em, sql, values, parameters)));
  }

  /**
   * Encodes a batch: one byte for the number of columns, the table, the columns' names, the number
   * of rows, and each value after a letter for its type. Backups hold this format, so it must stay
   * readable.
   */
  private static void write(Batch batch, DataOutputStream out) throws IOException {
    if (batch.rows().isEmpty()) {
      return;
    }
    out.write(batch.columns().size());
    out.writeUTF(batch.table());
    out.writeUTF(String.join(",", batch.columns()));
    out.writeInt(batch.rows().size());
    for (var row : batch.rows()) {
      for (Object value : row) {
        switch (value) {
          case Number number -> {
            out.write('n');
            out.writeLong(number.longValue());
          }
          case byte[] bytes -> {
            out.write('b');
            out.writeInt(bytes.length);
            out.write(bytes);
          }
          case Boolean flag -> out.write(flag ? 't' : 'f');
          case null -> out.write('-');
          default -> {
            out.write('s');
            out.writeUTF((String) value);
          }
        }
      }
    }
  }

  /** Stores all batches of a stream, in place of the rows with the same keys. */
  public void restore(InputStream stream) throws IOException {
    read(stream, this::store);
  }

  private void store(Batch batch) {
    String table = batch.table();
    List<String> columns = batch.columns();
    String delete = "delete from %s where %s = ?".formatted(table, columns.get(0));
    String insert =
        "insert into %s (%s) values (?%s)"
            .formatted(table, String.join(",", columns), ",?".repeat(columns.size() - 1));
    transactions.write(
        "restore " + table,
        em -> {
          Statements.updateEach(em, delete, batch.rows(), row -> new Object[] {row[0]});
          Statements.updateEach(em, insert, batch.rows(), row -> row);
        });
  }

  /** The users in what {@link #writeSmallTables} wrote, by name. */
  public static Map<String, User> users(InputStream stream) throws IOException {
    Map<String, User> users = new TreeMap<>();
    read(
        stream,
        batch -> {
          if (batch.table().equals(USERS)) {
            List<String> columns = batch.columns().stream().map(LocalRows::lower).toList();
            int rights = columns.indexOf("rights");
            for (var row : batch.rows()) {
              String name = String.valueOf(row[0]);
              users.put(
                  name,
                  new User(
                      name,
                      List.of(String.valueOf(row[columns.indexOf("roles")]).split(" ")),
                      String.valueOf(row[columns.indexOf("password")]),
                      rights < 0 ? null : (String) row[rights]));
            }
          }
        });
    return users;
  }

  private static String lower(String column) {
    return column.toLowerCase(Locale.ROOT);
  }

  /** Inserts or replaces a user. */
  public void putUser(User user) {
    UserRow row =
        new UserRow(user.name(), String.join(" ", user.roles()), user.password(), user.rights());
    transactions.write("write a user", em -> em.merge(row));
  }

  public void deleteUser(String name) {
    transactions.write(
        "delete a user",
        em -> Statements.update(em, "delete from " + USERS + " where name = ?", name));
  }

  private static void read(InputStream stream, Consumer<Batch> batches) throws IOException {
    DataInputStream in = new DataInputStream(new BufferedInputStream(stream));
    for (int width = in.read(); width > 0; width = in.read()) {
      String table = in.readUTF();
      String columns = in.readUTF();
      // The names become part of SQL statements, so they must be plain identifiers.
      if (!table.matches("parley_\\w+") || !columns.matches("[\\w,]+")) {
        throw new IOException(
            "The backup has rows of an unknown table, so it is damaged. Restore another backup");
      }
      List<@Nullable Object[]> rows = new ArrayList<>();
      for (int left = in.readInt(); left > 0; left--) {
        @Nullable Object[] row = new Object[width];
        for (int i = 0; i < width; i++) {
          row[i] = value(in);
        }
        rows.add(row);
      }
      batches.accept(new Batch(table, List.of(columns.split(",")), rows));
    }
  }

  private static @Nullable Object value(DataInputStream in) throws IOException {
    return switch (in.readByte()) {
      case 'n' -> in.readLong();
      case 'b' -> in.readNBytes(in.readInt());
      case 's' -> in.readUTF();
      case 't' -> true;
      case 'f' -> false;
      default -> null;
    };
  }

  /** Reads a stored setting, which may be one of {@link SettingRow#OWN}. */
  public Optional<String> setting(String name) {
    return reads.read(name, em -> SettingRow.content(em, name));
  }

  /** Stores settings in one transaction. An empty value deletes one. */
  public void set(Map<String, String> settings) {
    transactions.write(
        "store a setting",
        em ->
            settings.forEach(
                (name, value) -> {
                  if (value.isEmpty()) {
                    SettingRow.delete(em, name);
                  } else {
                    em.merge(new SettingRow(name, value));
                  }
                }));
  }
}
