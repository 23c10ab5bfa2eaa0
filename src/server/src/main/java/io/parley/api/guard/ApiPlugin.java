package io.parley.api.guard;

import io.micrometer.core.instrument.MeterRegistry;
import io.parley.access.Caller;
import io.parley.access.LinkColumns;
import io.parley.access.Rights;
import io.parley.access.Scope;
import io.parley.text.internal.Warning;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;

/**
 * The hooks through which the features in {@code io.parley.app}, such as views, sinks and sites,
 * extend the general routes, which must not depend on them. CDI supplies the implementation.
 */
public interface ApiPlugin {
  /** The caller of one request, with its rights to the streams that applications write. */
  Caller admit(Caller caller);

  /** What a link to a view can show. It fails unless an issuer with these rights may give one. */
  LinkColumns linkColumns(String view, Rights rights);

  /** What the caller should know about a link that it has just issued. It may query views. */
  List<Warning> linkWarnings(Scope link, HttpServletRequest request);

  /**
   * Registers the gauges that depend on the caller, for one scrape.
   *
   * @param ready whether the node is ready; if not, the database must not be read
   */
  void addMetrics(MeterRegistry registry, Rights rights, boolean ready);

  /** Further members of the status of erasures. For {@code ready}, see {@link #addMetrics}. */
  JsonObjectBuilder erasureStatus(Rights rights, boolean ready);

  /** The open conflicts of definitions and users, for an administrator. It reads no database. */
  JsonArrayBuilder conflicts();

  /** What an administrator must know after an import. */
  List<Warning> importWarnings();

  /** The lines of a trust policy for the other clusters that send entries to this one. */
  String policyOfSenders();
}
