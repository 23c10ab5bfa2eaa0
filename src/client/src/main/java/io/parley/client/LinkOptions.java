package io.parley.client;

import io.parley.client.internal.json.Json;
import java.util.List;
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
  /** The JSON of members of the request, by their names. */
  private final Map<String, String> members;

  private LinkOptions(Map<String, String> members) {
    this.members = members;
  }

  /**
   * Totals and statements, but no single entries. It shows the view's first value and no field,
   * unless you call {@link #withValues} or {@link #withFields}.
   */
  public static LinkOptions totals() {
    return showing("totals");
  }

  /** Also the entries, with the same values and fields. Their payloads are empty. */
  public static LinkOptions fields() {
    return showing("fields");
  }

  /**
   * All values and fields that the view has now, whole payloads, and the view's formulas with the
   * prices of all customers.
   */
  public static LinkOptions everything() {
    return showing("everything");
  }

  private static LinkOptions showing(String kind) {
    return new LinkOptions(Map.of("shows", Json.quoted(kind)));
  }

  /**
   * The values to show, in place of the view's first. To verify a statement, the customer needs all
   * values and fields.
   *
   * @since 2.0.0
   */
  public LinkOptions withValues(String... names) {
    return with("values", Json.array(List.of(names), Json::quoted));
  }

  /**
   * The fields to show.
   *
   * @since 2.0.0
   */
  public LinkOptions withFields(String... names) {
    return with("fields", Json.array(List.of(names), Json::quoted));
  }

  /** Your name on the page, in place of the setting {@code parley.issuer-name}. */
  public LinkOptions withSellerName(String name) {
    return with("sellerName", Json.quoted(Objects.requireNonNull(name, "sellerName")));
  }

  /** The customer's name on the page. Only the link holds it, and no node stores it. */
  public LinkOptions withCustomerName(String name) {
    return with("customerName", Json.quoted(Objects.requireNonNull(name, "customerName")));
  }

  private LinkOptions with(String member, String json) {
    Map<String, String> changed = new TreeMap<>(members);
    changed.put(member, json);
    return new LinkOptions(changed);
  }

  /** Each member follows a comma. */
  String json() {
    return members.entrySet().stream()
        .map(one -> "," + Json.quoted(one.getKey()) + ":" + one.getValue())
        .collect(Collectors.joining());
  }
}
