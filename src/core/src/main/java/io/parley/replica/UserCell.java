package io.parley.replica;

import io.parley.merkle.Hash;
import io.parley.replica.internal.field.Checks;
import io.parley.replica.internal.scan.CellMerge;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A user of the whole cluster. Merge: the latest write wins, with its roles, rights and password.
 *
 * @param passwordHash null if the user was removed; only a digest of it if {@link #isRedacted}
 * @param rights null if only the roles limit the user
 */
public record UserCell(
    Stamp stamp,
    String name,
    @Nullable String passwordHash,
    List<String> roles,
    @Nullable String rights)
    implements NamedCell {
  private static final int MAX_ROLES = 64;
  private static final int MAX_RIGHTS_CHARS = 4000;
  private static final String REDACTED = "redacted$";

  public static final CellKind<UserCell> KIND =
      new CellKind<>(
          9,
          UserCell.class,
          false,
          (stamp, in) -> new UserCell(stamp, in.name(), in.text(), in.texts(MAX_ROLES), in.text()));

  static final KindBehavior<UserCell> BEHAVIOR = new KindBehavior<>(KIND, "user");

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public UserCell(
      Stamp stamp,
      String name,
      @Nullable String passwordHash,
      List<String> roles,
      @Nullable String rights) {
    if (rights != null) {
      Checks.text("rights", rights, MAX_RIGHTS_CHARS);
    }
    this.rights = rights;
    this.stamp = stamp;
    this.name = Checks.name(name);
    this.passwordHash = passwordHash;
    this.roles = roles.stream().map(Checks::name).distinct().sorted().toList();
    if (!this.roles.equals(roles) || roles.size() > MAX_ROLES) {
      throw new IllegalArgumentException(
          "roles: got %s, want up to %d, sorted and distinct".formatted(roles, MAX_ROLES));
    }
    if (passwordHash != null && passwordHash.length() > Limits.MAX_NAME_CHARS) {
      throw new IllegalArgumentException(
          "password hash: got %d characters, want at most %d"
              .formatted(passwordHash.length(), Limits.MAX_NAME_CHARS));
    }
  }

  /** A user whom only the roles limit. */
  public UserCell(Stamp stamp, String name, @Nullable String passwordHash, List<String> roles) {
    this(stamp, name, passwordHash, roles, null);
  }

  @Override
  public CellKind<UserCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    to.text(name).text(passwordHash).texts(roles).text(rights);
  }

  @Override
  public boolean replaces(NamedCell other) {
    return CellMerge.ORDER.compare(this, other) > 0;
  }

  @Override
  public boolean live() {
    return passwordHash != null;
  }

  @Override
  public boolean confidential() {
    return true;
  }

  /** Whether the user came from an export, and so has no password here. */
  public boolean isRedacted() {
    return passwordHash != null && passwordHash.startsWith(REDACTED);
  }

  /**
   * Replaces the password hash with its digest. That hides the hash's random salt too, without
   * which no guessed password can be tested.
   */
  @Override
  public UserCell redacted() {
    if (passwordHash == null || isRedacted()) {
      return this;
    }
    Hash digest = Hash.sha256(passwordHash.getBytes(StandardCharsets.UTF_8));
    return new UserCell(stamp, name, REDACTED + digest.hex(), roles, rights);
  }

  /** What {@link #canonical} was in databases before schema version 19. */
  public byte[] unredactedCanonical() {
    return NamedCell.super.canonical();
  }

  @Override
  public byte[] canonical() {
    return CanonicalWriter.cell(stamp, redacted().content());
  }

  @Override
  public String toString() {
    return "User[%s %s %s]".formatted(name, stamp, live() ? roles : "removed");
  }
}
