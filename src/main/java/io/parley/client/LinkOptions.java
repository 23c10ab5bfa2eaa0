package io.parley.client;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What a {@link CustomerLink} shows. Immutable.
 *
 * @since 1.1.0
 */
public final class LinkOptions {
  /** Members of the request. */
  private final Map<String, String> members;

  private LinkOptions(Map<String, String> members) {
    this.members = members;
  }

  /** Totals and statements, also by the view's fields, but no single entries. */
  public static LinkOptions totals() {
    return everything().with("shows", "totals");
  }

  /** Also the entries, with the view's fields and values. Their payloads are empty. */
  public static LinkOptions fields() {
    return everything().with("shows", "fields");
  }

  /** Also whole payloads, and the view's formulas with the prices of all customers. */
  public static LinkOptions everything() {
    return new LinkOptions(Map.of());
  }

  /** Your name on the page, in place of the setting {@code parley.issuer-name}. */
  public LinkOptions withSellerName(String name) {
    return with("sellerName", name);
  }

  /** The customer's name on the page. Only the link holds it, and no node stores it. */
  public LinkOptions withCustomerName(String name) {
    return with("customerName", name);
  }

  private LinkOptions with(String member, String value) {
    Map<String, String> changed = new TreeMap<>(members);
    changed.put(member, Objects.requireNonNull(value, member));
    return new LinkOptions(changed);
  }

  /** Each member follows a comma. */
  String json() {
    return members.entrySet().stream()
        .map(one -> "," + Json.quoted(one.getKey()) + ":" + Json.quoted(one.getValue()))
        .collect(Collectors.joining());
  }
}
