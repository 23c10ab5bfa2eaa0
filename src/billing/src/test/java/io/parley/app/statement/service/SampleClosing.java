package io.parley.app.statement.service;

import io.parley.local.LocalNetwork;
import io.parley.replica.Entry;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Periods that a real node closes, one for each thing that a statement can use. Each has the key
 * {@code acme} and the value {@code x}. Payloads without a time are of 20 January 2020.
 */
@NullMarked
public enum SampleClosing {
  NOTHING_NEW(
      "2020-01",
      "'period':'month','where':{'/code':['200']},'values':{'x':{'sum':'/n'}}",
      "12.50",
      "'code':200,'n':10",
      "'code':'200','n':'2.50'",
      "'code':500,'n':1,'skipped':1"),
  FORMULAS(
      "2020-01",
      "'period':'month','computed':{'net':'qty * price + coalesce(sum(extras, fee), 0)'},"
          + "'filter':'qty between 1 and 9','values':{'x':{'sum':'net'}}",
      "11.65",
      "'qty':3,'price':'2.80'",
      "'qty':'2','price':1.5,'extras':[{'fee':0.25}]",
      "'qty':10,'price':1,'skipped':1"),
  AVERAGE(
      "2020-01",
      "'period':'month','fields':{'f':'/n'},'values':{'x':{'avg':'/n','optional':true}}",
      "3.333333",
      "'n':1",
      "'n':1",
      "'n':8",
      "'n':null"),
  UNIT(
      "2020-01",
      "'period':'month','values':{'x':{'sum':'/n','unit':'EUR','decimals':2}}",
      "2.345",
      "'n':2.345"),
  TEXT("2020-01", "'period':'month','text':['/n'],'values':{'x':{'sum':'/n'}}", "7", "'n':7"),
  WEEK(
      "2020-W01",
      "'period':'week','values':{'x':{'sum':'/n'}}",
      "3",
      "'at':'2019-12-30','n':1",
      "'at':'2020-01-05T23:59Z','n':2",
      "'at':'2020-01-06','n':4,'skipped':1"),
  QUARTER(
      "2020-Q1",
      "'period':'quarter','since':'2020-Q1','values':{'x':{'sum':'/n'}}",
      "3",
      "'n':1",
      "'at':'2020-03-31','n':2",
      "'at':'1985-01-01','n':4,'skipped':1"),
  LATE_START(
      "2020-01",
      "'period':'month','zone':'Europe/Berlin','periodStart':{'day':15,'time':'04:00'},"
          + "'values':{'x':{'latest':'/n'}}",
      "2",
      "'at':'2020-01-15','n':1",
      "'at':'2020-02-15 03:59','n':2",
      "'at':'2020-02-15','n':4,'skipped':1"),
  NULL_CELL(
      "2020-01",
      "'period':'month','values':{'x':{'unique':'/u','optional':true}}",
      "1",
      "'u':'ada'",
      "'u':'NULL'"),
  JSON_IN_A_COLUMN(
      "2020-01",
      "'period':'month','values':{'x':{'sum':'/detail/0','optional':true}}",
      "5",
      "'detail':[1]",
      "'detail':'[4]'"),
  ARRAY(
      "2020-01",
      "'period':'month','values':{'x':{'max':'/lines/*/n','optional':true}}",
      "4",
      "'lines':[{'n':1},{'n':4},{}]"),
  NUMBER_BY_VALUE(
      "2020-01",
      "'period':'month','where':{'/code':['200']},'values':{'x':{'count':true}}",
      "2",
      "'code':200",
      "'code':'200.0'"),
  LONG_TEXT(
      "2020-01",
      "'period':'month','values':{'x':{'unique':'/u'}}",
      "2",
      "'u':'" + "x".repeat(600) + "'",
      "'u':'" + "x".repeat(601) + "'"),
  /** Rules 3 compare these times as texts, and give 111. */
  TIMES_COMPARED(
      "2020-01",
      "'rules':4,'period':'month','values':{'x':{'sum':'cost'}},'computed':{'cost':"
          + "'case when t at time zone `Europe/Berlin` >= `2020-01-05T12:00:00` then 2 * n else n end'}"
              .replace("`", "\\u0027"),
      "221",
      "'t':'2020-01-05T10:30:00Z','n':1",
      "'t':'2020-01-05T11:30:00Z','n':10",
      "'t':'2020-01-05T13:00:00+01:00','n':100");

  /** Finds the figure in the JSON of a line or a summary. */
  public static final String FIGURE = "(?<=\"values\":\\{\"x\":\")[^\"]*";

  /** Finds the number of the rules in the JSON of a statement that follows rules 4. */
  public static final String RULES_4 = "(?<=(\"reading|release)\":)4";

  public final String period;

  /** The value {@code x} in the statement. */
  public final String figure;

  private final String members;
  private final String payloads;

  SampleClosing(String period, String members, String figure, String... payloads) {
    this.period = period;
    this.members = members;
    this.figure = figure;
    this.payloads = String.join("\n", payloads);
  }

  /** Returns the whole log of the node n1, once it has sealed the statement. */
  public List<Entry> log() {
    StatementNode at = new StatementNode("n1", new LocalNetwork(1_600_000_000_000_000L, 1));
    String rules = members.startsWith("'rules'") ? "" : "'rules':2,";
    at.node.define(StatementNode.VIEW, "{'streams':'use','time':'/at'," + rules + members + "}");
    for (String payload : payloads.lines().toList()) {
      String time = payload.startsWith("'at'") ? "" : "'at':'2020-01-20T10:00Z',";
      at.node.append("use", "acme", null, "{" + time + payload + "}");
    }
    at.close(period, false);
    return at.node.local.entries();
  }

  /** Whether the statement must count this entry of the log. */
  public static boolean isBilled(Entry entry) {
    return entry.stream().equals("use")
        && !new String(entry.payload(), StandardCharsets.UTF_8).contains("skipped");
  }
}
