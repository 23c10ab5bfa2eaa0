package io.parley.app.threshold.service;

import io.parley.app.view.service.View;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Checks the thresholds of all views, and appends a {@link Notice} for each key whose total has
 * reached one. Each view has a {@link Watch} for that. It has no thread of its own, and costs no
 * query while there is no threshold. Only one thread at a time may call {@link #advance}.
 */
public final class Notifier {
  private static final System.Logger LOG = System.getLogger(Notifier.class.getName());

  /**
   * How long a view's checks must keep failing before that is reported. Shorter failures are usual
   * while a view or the node catches up.
   */
  private static final long WARN_AFTER_MICROS = TimeUnit.MINUTES.toMicros(1);

  /**
   * The outcome of the last pass.
   *
   * @param unchecked the thresholds that do not fit their views, or whose checks keep failing
   */
  public record Status(int thresholds, int unchecked, List<String> warnings) {}

  private final Thresholds thresholds;
  private final Thresholds.Parts parts;
  private final PeerGate gate;
  private final NoticeWriter writer;
  private final SiteErasureWarnings siteErasures;
  private final Map<String, Watch> watches = new HashMap<>();

  /** By view, when its present run of failed checks began, in microseconds since the epoch. */
  private final Map<String, Long> failingSince = new HashMap<>();

  private final AtomicLong checks = new AtomicLong();
  private volatile Status status = new Status(0, 0, List.of());

  public Notifier(Thresholds thresholds) {
    this.thresholds = thresholds;
    this.parts = thresholds.parts;
    this.gate = new PeerGate(parts.writer()::state, parts.writer()::status);
    this.writer = new NoticeWriter(parts, gate);
    this.siteErasures = new SiteErasureWarnings(parts);
  }

  /** Checks what the views have read since the last call. It may block for seconds. */
  public void advance() {
    Map<String, List<Threshold>> byView = thresholds.byView();
    watches.keySet().retainAll(byView.keySet());
    failingSince.keySet().retainAll(byView.keySet());
    boolean open = !byView.isEmpty() && gate.opens();
    List<String> warnings = new ArrayList<>(siteErasures.of(byView));
    int all = 0;
    int unchecked = 0;
    for (Map.Entry<String, List<Threshold>> one : byView.entrySet()) {
      List<String> problems = check(one.getKey(), one.getValue(), open);
      all += one.getValue().size();
      unchecked += problems.size();
      // A threshold's name may be a customer's, and monitors read the warnings.
      for (String problem : new LinkedHashSet<>(problems)) {
        warnings.add(
            "view \"%s\": thresholds are not checked: %s".formatted(one.getKey(), problem));
      }
    }
    if (thresholds.hasUnreadable()) {
      warnings.add("thresholds: this node cannot read some of them, and needs an upgrade");
    }
    status = new Status(all, unchecked, List.copyOf(warnings));
  }

  /**
   * Checks a view's thresholds if the gate is open, and returns a problem for each that has one.
   */
  private List<String> check(String name, List<Threshold> ofView, boolean open) {
    View view =
        parts.views().all().stream()
            .filter(one -> one.name().equals(name) && one.isServed())
            .findFirst()
            .orElse(null);
    if (view == null) {
      return Collections.nCopies(
          ofView.size(), "the view is missing. Define it again, and delete it if it is not needed");
    }
    String failure =
        open
            ? attempt(view, ofView)
            : "this node takes no writes, or is behind its peers. The checks go on by themselves once it is ready again";
    long now = parts.time().getAsLong();
    if (failure == null) {
      failingSince.remove(name);
    } else if (now - failingSince.computeIfAbsent(name, first -> now) >= WARN_AFTER_MICROS) {
      return Collections.nCopies(ofView.size(), failure);
    }
    // Whether a threshold fits the view depends only on its value, so each value is checked once.
    Map<String, Optional<String>> byValue = new HashMap<>();
    return ofView.stream()
        .map(one -> byValue.computeIfAbsent(one.value(), _ -> one.problem(view.definition())))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Checks one view. It returns the reason for a failure, or null, so that other views go on. */
  private @Nullable String attempt(View view, List<Threshold> ofView) {
    Watch watch =
        watches.compute(
            view.name(),
            (name, known) ->
                known != null && known.view.equals(view) ? known : new Watch(view, parts, writer));
    try {
      checks.addAndGet(view.hasPeriods() ? watch.check(ofView) : 0);
      return null;
    } catch (RuntimeException e) {
      LOG.log(System.Logger.Level.DEBUG, "The thresholds will be checked again", e);
      return Objects.requireNonNullElse(e.getMessage(), e.toString());
    }
  }

  public Status status() {
    return status;
  }

  /** The notices that this node has appended since its start. */
  public long written() {
    return writer.written();
  }

  /** How often it has compared a period's totals since its start. */
  public long checks() {
    return checks.get();
  }
}
