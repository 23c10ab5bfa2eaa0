package io.parley.app.view.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.access.Scope;
import io.parley.app.view.service.BilledPeriods;
import io.parley.app.view.service.Views;
import io.parley.json.Differences;
import io.parley.node.state.WholeLog;
import io.parley.replica.EntryFilter;
import io.parley.text.internal.Warning;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Tells the issuer of a customer link which of its keys and sites match nothing. A new customer may
 * get a link before the first entry, so that is no error.
 *
 * @param rights selects the streams that the issuer may read
 */
@NullMarked
public record LinkWarnings(
    Views views, BilledPeriods statements, WholeLog log, EntryFilter rights) {
  private static final System.Logger LOG = System.getLogger(LinkWarnings.class.getName());

  /**
   * The warnings for a new link. This never fails, because the issuer must get the link's id.
   *
   * @param limited runs queries within the server's limit on reads that wait for a view
   */
  public List<Warning> of(Scope link, Function<Supplier<List<Warning>>, List<Warning>> limited) {
    List<Warning> warnings = new ArrayList<>();
    for (String view : link.views()) {
      try {
        warnings.addAll(limited.apply(() -> unmatched(view, "key", link.keys())));
        warnings.addAll(limited.apply(() -> unmatched(view, "site", link.sites())));
      } catch (RuntimeException e) {
        LOG.log(System.Logger.Level.DEBUG, "A link could not be checked", e);
        warnings.add(unchecked(view));
      }
    }
    return warnings.stream().distinct().toList();
  }

  /**
   * Warns of each key or site for which the view has no totals. {@code parameter} says which of the
   * two the values are.
   */
  private List<Warning> unmatched(String view, String parameter, List<String> values) {
    List<Warning> warnings = new ArrayList<>();
    for (String value : values) {
      Map<String, List<String>> query =
          Map.of(parameter, List.of(value), "partial", List.of("true"));
      byte[] page =
          views.retrying(
              view, () -> new ViewQuery(views, statements, log, rights, view, query).totals());
      JsonObject totals = Differences.read(new String(page, UTF_8));
      if (!totals.getJsonArray("items").isEmpty()) {
        continue;
      }
      if (totals.getBoolean("partial", false)) {
        // Each further query would wait for the view again.
        warnings.add(unchecked(view));
        break;
      }
      warnings.add(
          new Warning(
              "link-unknown-" + parameter,
              "found no entry with the %s \"%s\" in view %s; check its spelling"
                  .formatted(parameter, value, view)));
    }
    return warnings;
  }

  private static Warning unchecked(String view) {
    return new Warning(
        "link-unchecked",
        "could not look for the link's entries, because view %s lacks some or cannot be read now; open the link to check it"
            .formatted(view));
  }
}
