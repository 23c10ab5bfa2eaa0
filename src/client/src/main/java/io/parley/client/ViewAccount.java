package io.parley.client;

import io.parley.client.internal.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reconciles billing: it says how many entries a period has received, and what has become of them.
 * A statement's account covers the entries that the statement has read. Each entry is in exactly
 * one count besides {@link #received}. Immutable.
 *
 * <p>A count is empty if it is unknown, or if the client's token is that of a link.
 *
 * @since 1.0.0
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know the Javadoc tag for hiding.
public final class ViewAccount {
  private final JsonObject account;

  ViewAccount(JsonObject account) {
    this.account = account;
  }

  /** The sum of the other counts. */
  public OptionalLong received() {
    return count("received");
  }

  /** The entries that are in a statement and not voided, even if they were erased since. */
  public OptionalLong billed() {
    return count("billed");
  }

  /** The entries that count, and are in no statement yet. */
  public OptionalLong unbilled() {
    return count("unbilled");
  }

  /** The entries with the identity and the content of one that has counted. */
  public OptionalLong repeated() {
    return count("repeated");
  }

  /** The entries that the view cannot read. */
  public OptionalLong rejected() {
    return count("rejected");
  }

  /** The entries with the identity of one that has counted, but other content. */
  public OptionalLong conflicts() {
    return count("conflicts");
  }

  /**
   * The entries that a correction has voided or replaced. Each leaves its earlier count, which can
   * therefore be negative in a supplement's account.
   */
  public OptionalLong voided() {
    return count("voided");
  }

  /** The entries that were erased before a statement had read them. */
  public OptionalLong erased() {
    return count("erased");
  }

  /** The entries that a hard limit or a gap took before they were billed. */
  public OptionalLong lost() {
    return count("lost");
  }

  /**
   * A part for each site, and one for the cluster's own entries. Only the accounts from {@link
   * View#period} and {@link ViewStatement#accountBySite} have parts.
   */
  public List<ViewAccount> sites() {
    return account.objects("sites", ViewAccount::new);
  }

  /** The site of a part; empty for the cluster's own entries, and for a whole account. */
  public Optional<String> site() {
    return account.findText("site");
  }

  private OptionalLong count(String name) {
    return account.has(name) && account.json(name).equals("null")
        ? OptionalLong.empty()
        : account.findNumber(name);
  }

  @Override
  public String toString() {
    return Stream.of(
            "received",
            "billed",
            "unbilled",
            "repeated",
            "rejected",
            "conflicts",
            "voided",
            "erased",
            "lost")
        .filter(name -> !name.equals("voided") || voided().orElse(0) != 0)
        .map(name -> name + "=" + (count(name).isPresent() ? account.json(name) : "unknown"))
        .collect(
            Collectors.joining(
                ", ", "ViewAccount[" + site().map(site -> "site=" + site + ", ").orElse(""), "]"));
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public OptionalLong getReceived() {
    return received();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public OptionalLong getBilled() {
    return billed();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public OptionalLong getUnbilled() {
    return unbilled();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public OptionalLong getRepeated() {
    return repeated();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public OptionalLong getRejected() {
    return rejected();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public OptionalLong getConflicts() {
    return conflicts();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public OptionalLong getVoided() {
    return voided();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public OptionalLong getErased() {
    return erased();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public OptionalLong getLost() {
    return lost();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public List<ViewAccount> getSites() {
    return sites();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public Optional<String> getSite() {
    return site();
  }
}
