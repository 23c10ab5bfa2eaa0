package io.parley.cli;

import static io.parley.client.testing.LoopbackCluster.json;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpHandler;
import java.net.URLDecoder;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;

/** Runs commands against scripted responses for the view {@code usage}. */
@NullMarked
abstract class ViewFixture extends CommandFixture {
  static final String VIEW = "/views/usage";
  static final String ORIGIN = "n1~0123456789abcdef";
  static final String DEFINITION =
      """
      {'streams':['usage.*'],'zone':'Europe/Berlin','fields':{'model':'/model'},\
      'values':{'calls':{'count':true},'tokens':{'sum':'/tokens'}}}""";

  /** The decoded queries of the requests to {@link #recorded} handlers. */
  final List<String> queries = new CopyOnWriteArrayList<>();

  @BeforeEach
  void theViewIsReady() {
    viewIs("");
  }

  /** Of two members with one name, the later counts. So {@code more} can replace any. */
  static String view(String more) {
    return """
        {'name':'usage','definition':%s,'defined':'2027-01-01T00:00:00.5Z','state':'ready','lag':0,
         'progress':1,'entries':1200,'duplicates':0,'conflicts':0,'rejected':0%s}"""
        .formatted(DEFINITION, more);
  }

  final void viewIs(String more) {
    cluster.next(VIEW, Collections.nCopies(100, json(200, view(more))).toArray(HttpHandler[]::new));
  }

  static String entry(int sequence, String more) {
    return """
        {'origin':'%s','sequence':%s,'timestamp':'2027-02-01T00:00:00.5Z','stream':'usage.eu'%s}"""
        .formatted(ORIGIN, sequence, more);
  }

  /** An empty {@code next} makes it the last page. */
  final HttpHandler page(String next, String... items) {
    String end = next.isEmpty() ? "'more':false" : "'next':'%s','more':true".formatted(next);
    return recorded(json(200, "{'items':[%s],%s}".formatted(String.join(",", items), end)));
  }

  final HttpHandler recorded(HttpHandler handler) {
    return exchange -> {
      String query = Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), "");
      queries.add(URLDecoder.decode(query, UTF_8));
      handler.handle(exchange);
    };
  }
}
