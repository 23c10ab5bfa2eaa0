package io.parley.app.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.Limits;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.Input;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * One simulated run of the command.
 *
 * @param messages its problems and warnings
 */
@NullMarked
record Attempt(End end, JsonObject report, List<JsonObject> messages) {
  enum End {
    FINISHED,
    STOPPED,
    CRASHED
  }

  /** Runs a dry run and then the load, and checks that the first has foretold the second. */
  static Attempt of(SimulatedNode node, Path file, LoadOptions options, Consumer<String> log) {
    List<Sale> before = node.counted();
    int backup = node.backup();
    Attempt dry = run(node, file, options, true);
    Broken.unless(
        node.appendedSince(backup).isEmpty() && Books.same(before, node.counted()),
        "a dry run changes nothing");
    Attempt real = run(node, file, options, false);
    List<Sale> after = node.counted();
    log.accept("The user loads %s with %s. %s".formatted(file.getFileName(), options, real));
    if (real.end == End.STOPPED) {
      Broken.unless(
          Books.same(before, after), "a load that stops has changed nothing", Sale.total(after));
      Broken.unless(dry.hasProblems(), "the dry run foretells a stop", dry);
    } else if (real.end == End.FINISHED) {
      Broken.unless(
          dry.hasProblems() == real.hasProblems(), "the dry run has the load's problems", dry);
      for (String count : List.of("new", "known", "changed", "voided", "superseded", "missing")) {
        Broken.unless(
            JsonText.number(dry.report, count) == JsonText.number(real.report, count),
            "the dry run has the load's counts",
            count,
            dry);
      }
      for (Attempt one : List.of(dry, real)) {
        requireTotal(one.report, "before", before, "the total before is the stream's");
        requireTotal(one.report, "after", after, "the total after is the stream's");
      }
    }
    return real;
  }

  /** Checks a member of {@code totals}, if the report or the choice has them. */
  static void requireTotal(JsonObject owner, String member, List<Sale> counted, String rule) {
    Optional<BigDecimal> told =
        JsonText.objects(owner, "totals").stream()
            .filter(total -> total.getString("column").equals("Total"))
            .map(total -> new BigDecimal(total.getString(member)))
            .findFirst();
    BigDecimal actual = new BigDecimal(Sale.total(counted));
    Broken.unless(told.orElse(actual).compareTo(actual) == 0, rule, told, "for", actual);
  }

  /** Loads the text from a pipe. */
  static Attempt piped(Target node, String text, LoadOptions options) {
    Report report = new Report(Report.Listener.NONE);
    InputStream in = new ByteArrayInputStream(text.getBytes(UTF_8));
    try (Input input = new Input(in, null, "-", options, Limits.NONE, () -> false)) {
      new Loader(node, SimulatedNode.STREAM).load(input, report);
      return new Attempt(End.FINISHED, report.json(), List.of());
    } catch (LoadException e) {
      return new Attempt(End.STOPPED, report.json(), List.of(e.problems().getFirst().json()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Attempt run(SimulatedNode node, Path file, LoadOptions options, boolean dryRun) {
    Report report = new Report(Report.Listener.NONE);
    List<JsonObject> messages = new ArrayList<>();
    End end = End.FINISHED;
    Loader loader = new Loader(node, SimulatedNode.STREAM);
    String name = file.getFileName().toString();
    try (Input input = Input.open(file, name, loader.columns().complete(options), Limits.NONE)) {
      if (dryRun) {
        loader.dryRun(input, report);
      } else {
        loader.load(input, report);
      }
    } catch (LoadException e) {
      end = End.STOPPED;
      e.problems().stream().map(Problem::json).forEach(messages::add);
    } catch (Target.Failure e) {
      end = End.STOPPED;
      messages.add(Problem.of(String.valueOf(e.getMessage())).json());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    JsonObject json = report.json();
    // The report has a question with the totals of its answers, which the exception lacks.
    if (!JsonText.objects(json, "problems").isEmpty()) {
      messages.removeIf(message -> message.containsKey("code"));
    }
    messages.addAll(JsonText.objects(json, "problems"));
    messages.addAll(JsonText.objects(json, "warnings"));
    return new Attempt(
        node.reconnect() ? End.CRASHED : end, json, messages.stream().distinct().toList());
  }

  private boolean hasProblems() {
    return end == End.STOPPED || !JsonText.objects(report, "problems").isEmpty();
  }

  @Override
  public String toString() {
    StringBuilder text =
        new StringBuilder(
            switch (end) {
              case FINISHED -> "It finishes:";
              case STOPPED -> "It stops:";
              case CRASHED -> "It crashes:";
            });
    for (String name : List.of("new", "known", "changed", "superseded", "missing", "load")) {
      JsonValue value = report.get(name);
      text.append(value == null ? "" : " " + name + " " + value);
    }
    for (JsonObject message : messages) {
      text.append("\n      ").append(message.getString("message"));
      JsonText.objects(message, "choices")
          .forEach(choice -> text.append(' ').append(choice.get("options")));
    }
    return text.toString();
  }
}
