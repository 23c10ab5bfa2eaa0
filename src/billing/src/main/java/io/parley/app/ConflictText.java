package io.parley.app;

import io.parley.app.sink.SinkDefinition;
import io.parley.app.site.service.hub.Sites;
import io.parley.app.view.service.ViewConflicts;
import io.parley.app.view.service.Views;
import io.parley.json.Differences;
import io.parley.json.JsonTree;
import io.parley.node.state.DefinitionConflict;
import jakarta.json.JsonObject;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes a conflict between concurrent changes of one definition or user for an administrator,
 * without passwords, tokens and customers' keys.
 */
record ConflictText(DefinitionConflict conflict) {
  private static final String THRESHOLD = "threshold";

  /** What has happened, and how to settle it. */
  String warning() {
    String kind = conflict.kind();
    if (kind.equals(Views.KIND)) {
      return ViewConflicts.warning(conflict);
    }
    boolean blocksClosing = kind.equals(Sites.KIND) || kind.equals(Sites.TEMPLATE);
    return "%s \"%s\"%s has a conflict: %s. %s %s"
        .formatted(
            kind,
            name(),
            view().map(" of view \"%s\""::formatted).orElse(""),
            losses(),
            blocksClosing ? "No period closes by itself until you" : "To settle it,",
            step());
  }

  private String step() {
    boolean isUser = conflict.kind().equals(DefinitionConflict.USER);
    if (conflict.kept().json() == null) {
      return isUser ? "add the user or remove it again" : "define it or delete it again";
    }
    return isUser
        ? "set its roles or password again, changed or not, or remove it."
            + " If the conflict would give access back, the user cannot log in until then"
        : "define it again, changed or not, or delete it";
  }

  /**
   * What the losing changes had. It has no threshold's name or key, because it goes into the
   * server's log, which no erasure reaches.
   */
  String losses() {
    return conflict.describe(
        conflict.kind().equals(Views.KIND) ? ViewConflicts::differences : this::differences);
  }

  private List<String> differences(String lost, @Nullable String kept) {
    return Differences.between(
        Differences.read(lost), kept == null ? null : Differences.read(kept), this::shown);
  }

  /** The name that its routes take. A threshold is stored under a hash. */
  String name() {
    return ofThreshold("name").orElse(conflict.name());
  }

  /** The view of a threshold. */
  Optional<String> view() {
    return ofThreshold("view");
  }

  /**
   * Reads a member from the first change that has a definition, since a deletion has none. It is
   * empty unless the conflict is about a threshold.
   */
  private Optional<String> ofThreshold(String member) {
    return Stream.concat(Stream.of(conflict.kept()), conflict.lost().stream())
        .filter(one -> conflict.kind().equals(THRESHOLD))
        .flatMap(one -> Stream.ofNullable(one.json()))
        .findFirst()
        .map(json -> Differences.read(json).getString(member));
  }

  /**
   * Returns one side's definition without what an administrator must not or need not see: a user's
   * password, a threshold's name and key, and the rest of a webhook's URL. A sink also loses {@code
   * reads}, the copy of its view's definition that is stored with it.
   */
  JsonObject shown(JsonObject definition) {
    return switch (conflict.kind()) {
      case DefinitionConflict.USER -> Differences.without(definition, List.of("password"));
      case THRESHOLD -> Differences.without(definition, List.of("name", "key"));
      case SinkDefinition.KIND -> withOrigin(Differences.without(definition, List.of("reads")));
      default -> definition;
    };
  }

  /** Shortens a webhook's URL to its scheme and authority, because the rest may hold a token. */
  private static JsonObject withOrigin(JsonObject sink) {
    JsonObject webhook = sink.getJsonObject("webhook");
    if (webhook == null) {
      return sink;
    }
    URI url = URI.create(webhook.getString("url"));
    String origin = url.getScheme() + "://" + url.getRawAuthority();
    return JsonTree.PROVIDER
        .createObjectBuilder(sink)
        .add("webhook", JsonTree.PROVIDER.createObjectBuilder(webhook).add("url", origin))
        .build();
  }
}
