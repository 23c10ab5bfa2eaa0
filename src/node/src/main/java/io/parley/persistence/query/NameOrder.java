package io.parley.persistence.query;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.persistence.EntityManager;
import jakarta.persistence.Query;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds names by prefix. H2, and PostgreSQL with the C locale, sort names by code units or bytes.
 * Names with one prefix are then adjacent, so a range scan finds them. Any other collation needs a
 * full scan. Thread-safe.
 */
final class NameOrder {
  /**
   * The two candidates for the character that sorts last: U+FFFF where names compare by UTF-16
   * units, as in H2, and U+10FFFF where they compare by UTF-8 bytes, as in PostgreSQL.
   */
  private static final List<String> GREATEST = List.of("\uffff", "\udbff\udfff");

  /** No real name has this many of the greatest character in a row. */
  private static final int MANY = 8;

  /** The character that sorts last; empty if range scans do not work; null if not known yet. */
  private volatile @Nullable String greatest;

  /**
   * A range condition on {@code c.name} to add to the pattern. {@link #bind} sets its parameters.
   */
  String range(EntityManager em, String prefix) {
    return prefix.isEmpty() || greatest(em).isEmpty()
        ? ""
        : " and c.name >= :from and c.name < :end";
  }

  /** Sets the parameters of a query whose condition comes from {@link #range}. */
  <Q extends Query> Q bind(EntityManager em, Q query, String prefix) {
    if (!range(em, prefix).isEmpty()) {
      query.setParameter("from", prefix);
      query.setParameter("end", end(em, prefix));
    }
    return query;
  }

  /** The name's column in an order in which names with one prefix are adjacent. */
  String inByteOrder(EntityManager em) {
    return greatest(em).isEmpty() ? "name collate \"C\"" : "name";
  }

  /** The order of {@link #inByteOrder}. */
  Comparator<String> comparator(EntityManager em) {
    return greatest(em).equals(GREATEST.get(0))
        ? Comparator.naturalOrder()
        : Comparator.comparing(name -> name.getBytes(UTF_8), Arrays::compareUnsigned);
  }

  /** A name that follows all with this prefix, {@link #inByteOrder}. */
  String end(EntityManager em, String prefix) {
    return prefix + (greatest(em).isEmpty() ? GREATEST.get(1) : greatest(em)).repeat(MANY);
  }

  private String greatest(EntityManager em) {
    String known = greatest;
    if (known == null) {
      Object[] order =
          (Object[])
              em.createNativeQuery(
                      "select case when 'a' < 'B' then 1 else 0 end, case when '"
                          + GREATEST.get(0)
                          + "' < '"
                          + GREATEST.get(1)
                          + "' then 1 else 0 end")
                  .getSingleResult();
      // In binary order, 'B' comes before 'a'. If it does not, the collation is that of a language,
      // in which names with one prefix can lie apart. The second column picks the greater
      // candidate.
      boolean apart = ((Number) order[0]).intValue() == 1;
      known = apart ? "" : GREATEST.get(((Number) order[1]).intValue());
      greatest = known;
    }
    return known;
  }
}
