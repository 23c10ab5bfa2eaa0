package io.parley.persistence.admin;

import io.parley.access.PasswordHash;
import io.parley.access.RightsFormat;
import io.parley.access.Role;
import io.parley.access.User;
import io.parley.persistence.transaction.Reads;
import io.parley.persistence.transaction.SettingRow;
import io.parley.persistence.transaction.Transactions;
import jakarta.persistence.EntityManagerFactory;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The users of this node; they survive a restart. Safe for any thread. Every method throws {@link
 * io.parley.replica.StoreException} when the database is unavailable or fails.
 */
public final class StoredUsers {
  private static final String FILE_PASSWORD = "admin.file-password";

  private final Transactions transactions;
  private final Reads reads;

  /** Uses the same unit and transactions as {@code JpaStore}. */
  public StoredUsers(EntityManagerFactory factory, Transactions transactions) {
    this.transactions = transactions;
    this.reads = new Reads(factory);
  }

  /** All users, by name. */
  public List<User> all() {
    return reads.read(
        "the users",
        em ->
            em
                .createQuery("select u from UserRow u order by u.name", UserRow.class)
                .getResultList()
                .stream()
                .map(StoredUsers::user)
                .toList());
  }

  private static User user(UserRow row) {
    return new User(
        row.name,
        Arrays.stream(row.roles.split(" ", -1))
            .map(Role::of)
            .flatMap(Optional::stream)
            .collect(Collectors.toSet()),
        RightsFormat.parse(row.rights),
        PasswordHash.stored(row.password),
        User.Scope.NODE);
  }

  /** Inserts or replaces a user. */
  public void put(User user) {
    String roles = user.roles().stream().map(Role::label).sorted().collect(Collectors.joining(" "));
    transactions.write(
        "write a user",
        em ->
            em.merge(
                new UserRow(
                    user.name(),
                    roles,
                    user.password().encoded(),
                    RightsFormat.stored(user.rights()))));
  }

  /**
   * Returns the hash of the password that the configured password file of {@code admin} held at the
   * last start; empty if there was no such file. A start compares the file with it, so that an
   * unchanged file does not undo a password change made through the API.
   */
  public Optional<PasswordHash> filePassword() {
    return reads
        .read("a setting", em -> SettingRow.content(em, FILE_PASSWORD))
        .filter(text -> !text.isEmpty())
        .map(PasswordHash::parse);
  }

  public void putFilePassword(Optional<PasswordHash> hash) {
    String text = hash.map(PasswordHash::encoded).orElse("");
    transactions.write("write a setting", em -> em.merge(new SettingRow(FILE_PASSWORD, text)));
  }

  /** Removes a user, if there is one of this name. */
  public void remove(String name) {
    transactions.write(
        "remove a user",
        em -> Optional.ofNullable(em.find(UserRow.class, name)).ifPresent(em::remove));
  }
}
