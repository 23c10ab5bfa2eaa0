package io.parley.it.page;

import static io.parley.it.page.WebPage.keyed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.view.FormulaWarnings;
import io.parley.app.view.TimeRules;
import io.parley.app.view.ViewDefinition;
import io.parley.it.Tier;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The labels, units and marks with which the owner and the customer see a view's figures. */
@NullMarked
@Tag(Tier.FULL)
class ViewWordsTest {
  private static final String FIGURES = keyed("/figures");
  private static final String STATE = keyed("/state");
  private static final String TOTALS =
      """
      {'items':[{'start':'2020-03-01T00:00:00Z','end':'2020-04-01T00:00:00Z','fields':{'value':'Еда'},
        'values':{'amount':'33.6','Duration':'23400','cups':'13'}}],'more':false,'partial':%s}
      """;

  @RegisterExtension final WebPage page = new WebPage();

  private final StubNode node = new StubNode();

  ViewWordsTest() throws IOException {
    // Only the WAR has the chart library.
    respond(
        "uPlot.esm.js",
        "export default class { setSize() {} setData() {} destroy() {} cursor = {} }");
    respond("v1", "{'node':'n1','playground':[],'caller':{'roles':['parley-reader']}}");
    respond("totals", TOTALS.formatted(false));
    view("ready");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void aNameThatWasMadeFromAColumnIsShownAsThatColumn() {
    String definition =
        """
        {"computed": {
           "code": "upper(trim(Валюта))",
           "RUB": "case code when 'RUB' then Сумма else null end",
           "amount": "split_part(\\"作業 時間\\", ':', 1) * 3600",
           "amount2": "Цена * Количество"},
         "fields": {
           "value": "/Статус", "value2": "/lines/*/Είδος", "Gro_e": "/Größe", "km_h": "/km~1h",
           "chosen": "/Магазин", "key2": "/key", "value3": "/Архив/Статус", "plan": "/plan"},
         "values": {
           "RUB": {"sum": "RUB", "unit": "RUB"}, "amount": {"sum": "amount"},
           "amount2": {"sum": "amount2"}, "count": {"count": true}}}
        """;
    assertEquals(
        Map.of(
            "value", "Статус",
            "value2", "Είδος",
            "Gro_e", "Größe",
            "km_h", "km/h",
            "value3", "Статус (value3)",
            "RUB", "Сумма RUB",
            "amount", "作業 時間"),
        evaluate("labels", "Object.fromEntries(it.labelsOf(JSON.parse(given)))", definition));
  }

  @Test
  void secondsAreHoursAndMoneyHasItsDecimalsWithoutLosingADigit() {
    String cases =
        """
        [["23400", {"unit": "seconds"}], ["-5415", {"unit": "seconds"}], ["0.25", {"unit": "seconds"}],
         ["6192000", {"unit": "seconds"}], ["59.6", {"unit": "seconds", "decimals": 0}],
         ["33.6", {"unit": "USD"}], ["0.125", {"unit": "USD"}], ["1200", {"unit": "JPY"}], ["7", {"unit": "€"}],
         ["13", {"unit": "cup"}], ["007", {"latest": "/a", "unit": "seconds"}]]
        """;
    assertEquals(
        List.of(
            "6:30 h",
            "-1:30:15 h",
            "0:00:00.25 h",
            "1,720:00 h",
            "0:01 h",
            "33.60 USD",
            "0.125 USD",
            "1,200 JPY",
            "7.00 €",
            "13 cup",
            "007 seconds"),
        evaluate(
            "figures",
            "JSON.parse(given).map(([exact, how]) => it.withUnit(it.rounded(exact, how), how))",
            cases));
  }

  @Test
  void figuresWithoutAUnitShareTheDecimalsOfTheirOwnValue() {
    respond(
        "totals",
        """
        {'items':[{'fields':{'value':'Еда'},'values':{'amount':'33.6','cups':'9.5'}},
                  {'fields':{'value':'Такси'},'values':{'amount':'0.125','cups':'4.25'}}],'more':false}
        """);
    logIn("&window=all&by=value");
    page.seeMatch("tbody", "Еда\\s+33.600\\s+–\\s+9.50\\s+Такси\\s+0.125\\s+–\\s+4.25\\s*");
  }

  @Test
  void theOwnerSeesColumnsHoursAndEachValuesOwnUnit() {
    logIn("&window=all&by=value&field.value=a&chart=Duration");
    page.seeMatch(FIGURES, "Сумма\\s+33.60 USD\\s+Duration\\s+6:30 h\\s+cups\\s+13\\s*");
    page.seeMatch("thead", "Категория.*Сумма \\(USD\\).*Duration \\(h\\).*");
    page.seeMatch(keyed("/search"), ".*By Категория.*Категория is a.*");
    page.see(keyed("/ranking"), "Duration (h) by Категория");
    page.find("tbody [title='23400 seconds']");
  }

  @Test
  void aLinkCarriesItsTitleAndLabelsInItsAddress() {
    respond(
        "tokens",
        "{'id':'1','token':'any','expires':'2099-01-01T00:00:00Z','url':'%s'}"
            .formatted(address("page/customer.html#token=any")));
    logIn("&key=acme");
    page.press("Create link");
    page.fill("dialog", "Page title", "Часы & деньги");
    page.press("dialog", "Create");
    String narrow = page.text(keyed("/link"));
    assertTrue(narrow.contains("label.amount=") && !narrow.contains("label.value="), narrow);
    page.press("Done");

    page.press("Create link");
    page.fill("dialog", "Page title", "Часы & деньги");
    page.click("[name=values][value=amount]");
    page.press("dialog", "Create");
    page.see("dialog", "Tick at least one value.");
    page.click("[name=values][value=amount]");
    page.click("[name=fields][value=value]");
    page.press("dialog", "Create");
    String url = page.text(keyed("/link"));

    respond(
        "v1",
        "{'caller':{'scope':{'views':['export_1'],'keys':['acme'],'sites':['a'],'shows':'totals','expires':'2099-01-01T00:00:00Z'}}}");
    respond(
        "export_1",
        "{'definition':{'zone':'UTC','fields':{'value':'value'},'values':{'amount':{'sum':'amount','unit':'USD'},'Duration':{'sum':'Duration','unit':'seconds'}}}}");
    page.browser().get(url);
    page.seeMatch(FIGURES, "Сумма\\s+33.60 USD\\s+Duration\\s+6:30 h\\s*");
    page.browser().navigate().refresh();
    page.see("thead", "Категория");
    assertEquals("Часы & деньги", page.text("h1"));
    assertEquals("Часы & деньги", page.browser().getTitle());
  }

  @Test
  void partialFiguresAreMarkedAndNeverCalledReady() {
    view("filling");
    respond("totals", TOTALS.formatted(true));
    logIn("&window=all");
    page.seeMatch(FIGURES, ".*33.60 USD\\s+Partial.*6:30 h\\s+Partial.*");

    // The node calls the view ready, but its totals are still behind.
    view("ready");
    page.see(STATE, "Updating");
    page.see(FIGURES, "Partial");

    node.reset();
    view("ready");
    respond("totals", TOTALS.formatted(false));
    page.see(STATE, "Ready");
    assertFalse(page.text("main").contains("Partial"));
  }

  @Test
  void theNodesAdviceNamesNoCommand() {
    ViewDefinition ratio =
        ViewDefinition.parse(
            "{\"streams\":[\"s\"],\"computed\":{\"r\":\"round(a / b, 2)\"},\"values\":{\"r\":{\"sum\":\"r\"}}}");
    for (String advice : List.of(TimeRules.ADVICE, FormulaWarnings.of(ratio).get(0).message())) {
      String shown = String.valueOf(evaluate("advice", "it.reworded(given)", advice));
      assertFalse(shown.contains("--") || shown.contains("parley "), shown);
    }
  }

  /** The expression reads the module as {@code it}, and the text as {@code given}. */
  private @Nullable Object evaluate(String module, String expression, String given) {
    page.browser().get(address("blank.html"));
    return page.browser()
        .executeScript(
            "const [given] = arguments; return import('/page/views/views/%s.js').then(it => %s)"
                .formatted(module, expression),
            given);
  }

  private void logIn(String query) {
    page.browser().get(address("index.html#views?view=export_1" + query));
    page.fill(".login", "Password", "any token");
    page.press("Log in");
  }

  private String address(String path) {
    return "http://127.0.0.1:" + node.port() + "/" + path;
  }

  private void view(String state) {
    respond(
        "export_1",
        """
        {'name':'export_1','defined':'2020-01-01T00:00:00Z','progress':0.42,'state':'%s',
         'definition':{'streams':['export'],'zone':'UTC','fields':{'value':'/Категория'},
           'values':{'amount':{'sum':'/Сумма','unit':'USD'},'Duration':{'sum':'/Duration','unit':'seconds'},'cups':{'sum':'/cups'}}},
         'entries':4,'duplicates':0,'conflicts':0,'rejected':0}
        """
            .formatted(state));
  }

  private void respond(String path, String json) {
    node.responses.put(path, json.replace('\'', '"'));
  }
}
