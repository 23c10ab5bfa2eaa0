package io.parley.app.site.service.hub;

import io.parley.app.site.LinkException;
import io.parley.app.site.Secret;
import io.parley.app.site.Wire;
import io.parley.app.site.proto.DownRequest;
import io.parley.app.site.proto.UpRequest;
import io.parley.app.site.service.hub.LinkedCluster.Member;
import io.parley.app.site.service.transfer.Host;
import io.parley.app.statement.service.Statements;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** Headquarters with shops of one node each, on a line that a test controls. */
final class Company {
  static final String RULES =
      "{'up':{'streams':['sales.{site}','shared']},'down':{'streams':['catalog','shared'],'registers':['price/']}}";

  final LinkedCluster hq;
  final List<LinkedCluster> shops = new ArrayList<>();
  final Set<String> offline = new HashSet<>();

  /** The node that sites reach. */
  Member entrance;

  /** May change a request upwards. */
  UnaryOperator<UpRequest> tamper = request -> request;

  /** May change a request downwards. */
  UnaryOperator<DownRequest> tamperDown = request -> request;

  Company(int nodes) {
    hq = new LinkedCluster("hq", LinkedCluster.START, 1).with(nodes);
    entrance = hq.first();
  }

  Member open(String name) {
    return open(name, entrance.define(name, RULES), Duration.ZERO);
  }

  Member open(String name, Secret token, Duration skew) {
    LinkedCluster shop =
        new LinkedCluster(
            name, hq.network.time() + TimeUnit.MICROSECONDS.convert(skew), 2L + shops.size());
    shop.keys = shops.size();
    shop.token = token;
    shop.settings.put("parley.link.margin", "1h");
    shop.transport =
        (route, secret, body) -> {
          if (offline.contains(name)) {
            throw new LinkException(LinkException.UNREACHABLE, "The line is down");
          }
          return entrance.serve(
              route,
              secret,
              route.equals("up")
                  ? tamper
                      .apply(Wire.decode(UpRequest.parser(), body, Wire.MAX_BYTES))
                      .toByteArray()
                  : route.equals("down")
                      ? tamperDown
                          .apply(Wire.decode(DownRequest.parser(), body, Wire.MAX_BYTES))
                          .toByteArray()
                      : body);
        };
    shops.add(shop.with(1));
    // Joining has taken time.
    hq.network.advanceTo(shop.network.time() - TimeUnit.MICROSECONDS.convert(skew));
    shops.subList(0, shops.size() - 1).forEach(other -> other.network.advanceTo(hq.network.time()));
    return shop.first();
  }

  void run(int seconds) {
    for (int i = 0; i < seconds; i++) {
      hq.second();
      shops.forEach(LinkedCluster::second);
    }
  }

  /** Long enough for any backoff, and for the reports that follow. */
  void settle() {
    run(40);
  }

  void advance(Duration time) {
    hq.advance(time);
    shops.forEach(shop -> shop.advance(time));
  }

  /** Closes a period of the view {@code v}, while the links go on. */
  Statements.Closed close(String period, boolean force) {
    return close("v", period, force);
  }

  Statements.Closed close(String view, String period, boolean force) {
    CompletableFuture<Statements.Closed> result =
        entrance.statements.close(entrance.node.views.get(view), period, force, true, "ann");
    while (!result.isDone()) {
      run(1);
      do {
        entrance.node.finishViews();
      } while (entrance.statements.advance());
    }
    return Host.await(result);
  }

  SiteStatus status(String site) {
    return entrance.sites().status(site);
  }
}
