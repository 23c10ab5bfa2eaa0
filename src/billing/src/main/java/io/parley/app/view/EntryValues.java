package io.parley.app.view;

import io.parley.app.view.formula.Scope;
import io.parley.app.view.payload.Payload;
import io.parley.json.Pointer;
import io.parley.json.Selection;
import io.parley.json.UnreadableException;
import io.parley.text.EncodingException;
import io.parley.text.Utf8;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the values of one entry, by paths into its payload or into the view's computed values.
 * It is the {@link Scope} of the view's formulas, and evaluates each at most once, when first
 * needed.
 */
final class EntryValues implements Scope {
  /** Marks a formula that has given null, since null in {@link #results} means not evaluated. */
  private static final Object NULL = new Object();

  final Payload payload;
  private final ViewDefinition view;
  private final List<Formulas.Computed> computed;
  private final @Nullable Object[] results;

  EntryValues(Payload payload, ViewDefinition view) {
    this.payload = payload;
    this.view = view;
    this.computed = view.formulas().computed();
    this.results = new Object[computed.size()];
  }

  /** Parses the selected parts of a payload by a view's rules. */
  static EntryValues of(ViewDefinition view, byte[] json, Selection selection)
      throws UnreadableException {
    boolean lenient = view.rules() != ViewDefinition.STRICT_RULES;
    boolean canonical = view.rules() >= ViewDefinition.CANONICAL_RULES;
    try {
      return new EntryValues(Payload.parse(Utf8.decode(json), selection, lenient, canonical), view);
    } catch (EncodingException e) {
      throw new UnreadableException("payload: got bytes that are not UTF-8, want JSON");
    } catch (UnreadableException e) {
      throw new UnreadableException("payload: " + e.getMessage());
    }
  }

  /** The value at a path; null if nothing is there. */
  @Nullable Object at(Pointer path) throws UnreadableException {
    return path.root() == Pointer.PAYLOAD
        ? payload.at(path.tokens())
        : payload.in(result(path.root()), path.tokens());
  }

  @Nullable Object result(int index) throws UnreadableException {
    if (results[index] == null) {
      results[index] =
          Objects.requireNonNullElse(computed.get(index).formula().evaluate(this), NULL);
    }
    return NULL.equals(results[index]) ? null : results[index];
  }

  @Override
  public @Nullable Object get(Pointer name) throws UnreadableException {
    return payload.withNulls(at(name));
  }

  @Override
  public Object number(String plain) {
    return payload.number(plain);
  }

  @Override
  public Rules rules() {
    return new Rules(
        view.rules() >= ViewDefinition.CANONICAL_RULES,
        view.rules() >= ViewDefinition.TIME_RULES,
        false);
  }

  @Override
  public ZoneId zoneOf(@Nullable Pointer name) {
    return name == null || name.root() == Pointer.PAYLOAD
        ? view.zone()
        : Objects.requireNonNullElse(computed.get(name.root()).formula().zone(), view.zone());
  }

  /** The first name without a value in the formula that a path leads to; null if there is none. */
  @Nullable Pointer lacking(Pointer path) {
    if (path.root() != Pointer.PAYLOAD) {
      for (Pointer name : computed.get(path.root()).formula().paths()) {
        try {
          if (get(name) == null) {
            return name;
          }
        } catch (UnreadableException e) {
          // The formula has not needed this name.
        }
      }
    }
    return null;
  }

  /**
   * The first absent member of the payload that leaves one of these paths without a value; or null.
   */
  @Nullable Pointer absentMember(List<Pointer> paths) {
    for (Pointer path : paths) {
      try {
        Object value = get(path);
        if (value == null || (path.tokens().contains(Pointer.EACH) && List.of().equals(value))) {
          Pointer member =
              path.root() == Pointer.PAYLOAD
                  ? path
                  : absentMember(computed.get(path.root()).formula().paths());
          if (member != null) {
            return member;
          }
        }
      } catch (UnreadableException e) {
        // The formula has not needed this name.
      }
    }
    return null;
  }
}
