package io.parley.app.statement.service;

import io.parley.app.view.Correction;
import io.parley.local.LocalNetwork;
import io.parley.replica.Entry;
import io.parley.replica.internal.IdWindow;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A real node whose last statement of January 2020 follows corrections. That statement has a line
 * for the key {@code acme}, and the value {@code x}.
 */
@NullMarked
public final class SampleCredit {
  public static final String PERIOD = "2020-01";
  private static final long JANUARY_20 = 1_579_500_000_000_000L;
  private static final long MARCH_1 = 1_583_020_800_000_000L;

  private final LocalNetwork network = new LocalNetwork(JANUARY_20, 1);
  private final StatementNode at = new StatementNode("n1", network);

  /** Statement 1 bills these three, each for 91.00. */
  public final Entry wrong;

  public final Entry kept;
  public final Entry foreign;

  /** A view that is not dated takes the time of the append. */
  public SampleCredit(boolean dated) {
    at.node.define(
        StatementNode.VIEW,
        "{'streams':'use','period':'month',%s'values':{'x':{'sum':'/n'},'count':{'count':true},'mean':{'avg':'/n'},'top':{'max':'/n'},'last':{'latest':'/n'}}}"
            .formatted(dated ? "'time':'/at'," : ""));
    wrong = at.node.append("use", "acme", dated ? "1" : null, sale("91.00"));
    kept = at.node.append("use", "acme", "2", sale("91.00"));
    foreign = at.node.append("use", "zeta", "3", sale("91.00"));
    network.advanceTo(MARCH_1);
    close();
  }

  private static String sale(String amount) {
    return "{'at':'2020-01-20T10:00Z','n':%s,'item':'Café'}".formatted(amount);
  }

  /** Without an amount, it voids. */
  public Entry correct(Entry original, @Nullable String amount) {
    return at.node.correct(
        Correction.of(original, IdWindow.EMPTY),
        original,
        "acme",
        amount == null ? null : sale(amount));
  }

  public SampleCredit close() {
    at.close(PERIOD, true);
    return this;
  }

  public List<Entry> log() {
    return at.node.local.entries();
  }
}
