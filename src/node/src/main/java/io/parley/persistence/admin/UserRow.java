package io.parley.persistence.admin;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.jspecify.annotations.Nullable;

/** A user who may log in at this node, by name. */
@Entity
@Table(name = "parley_user")
class UserRow {
  @Id String name;

  /** The role labels, separated by spaces. */
  @Column(nullable = false)
  String roles;

  /** As {@link io.parley.access.PasswordHash#encoded} writes it. */
  @Column(nullable = false)
  String password;

  /** In the text form of {@link io.parley.access.RightsFormat}; null if unrestricted. */
  @Nullable String rights;

  protected UserRow() {}

  UserRow(String name, String roles, String password, @Nullable String rights) {
    this.name = name;
    this.roles = roles;
    this.password = password;
    this.rights = rights;
  }
}
