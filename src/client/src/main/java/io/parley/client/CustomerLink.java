package io.parley.client;

import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.RepeatableCall;
import io.parley.client.internal.http.Request;
import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * A secret URL that shows one customer's or site's figures in a view to whoever has it. See {@link
 * View#linkForKey}.
 *
 * @since 1.0.0
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know the Javadoc tag for hiding.
public final class CustomerLink {
  private final JsonObject json;

  private CustomerLink(JsonObject json) {
    this.json = json;
  }

  static CompletableFuture<CustomerLink> issue(
      Nodes nodes, String view, String list, String item, Duration lifetime, LinkOptions options) {
    String body =
        "{\"views\":[%s],\"%s\":[%s],\"expiresIn\":\"%s\"%s}"
            .formatted(
                Json.quoted(view),
                list,
                Json.quoted(item),
                Objects.requireNonNull(lifetime, "lifetime"),
                options.json());
    return RepeatableCall.issueLink(nodes, Request.json("POST", "tokens", body))
        .thenApply(CustomerLink::new);
  }

  /** For {@link Parley#revokeToken}. It is no secret. */
  public String id() {
    return json.text("id");
  }

  /** The customer's page, at {@code parley.http.public-url} or else at the node's address. */
  public URI url() {
    return URI.create(json.text("url"));
  }

  /** The bearer token in the URL, for {@link Connection#token} or for another address. */
  public String token() {
    return json.text("token");
  }

  /**
   * When the link expires. That is earlier than requested if this client's own token expires first.
   */
  public Instant expires() {
    return Instant.parse(json.text("expires"));
  }

  /**
   * Warnings that the link's key or site matches no entry.
   *
   * @since 1.2.0
   */
  public List<String> warnings() {
    return json.texts("warnings");
  }

  /**
   * The stable code of each of the {@link #warnings}, such as {@code link-unknown-key}.
   *
   * @since 1.2.0
   */
  public List<String> warningCodes() {
    return json.texts("warningCodes");
  }

  /** Leaves out the secret. */
  @Override
  public String toString() {
    return "link " + id() + " until " + expires();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public String getId() {
    return id();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public URI getUrl() {
    return url();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public String getToken() {
    return token();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public Instant getExpires() {
    return expires();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public List<String> getWarnings() {
    return warnings();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public List<String> getWarningCodes() {
    return warningCodes();
  }
}
