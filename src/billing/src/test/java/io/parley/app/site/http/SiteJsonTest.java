package io.parley.app.site.http;

import static io.parley.app.site.http.Samples.NOW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.text.Json;
import io.parley.app.site.service.hub.SiteStatus.State;
import io.parley.app.site.service.link.HqCorrections;
import io.parley.app.site.service.link.LinkStatus;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
import java.io.StringReader;
import java.util.List;
import org.junit.jupiter.api.Test;

class SiteJsonTest {
  private static final String RULES =
      "'rules':{'up':{'streams':['sales.berlin']},'down':{'streams':[],'registers':[]},'quota':{'bytesPerDay':1073741824}},";
  private static final String OMISSIONS =
      """
      'omissions':[{'cause':'not-stored','stream':'s','origin':'n1~0000000000000001','first':5,'last':6,'entries':2,'from':@15,'to':@16,
      'message':'2 entries from n1~0000000000000001/5 to 6 in stream \\'s\\', which headquarters has set aside, or never got'}],""";

  /** Single quotes stand for double quotes, and {@code @05} for the fifth second of 1970. */
  private static void assertJson(String expected, JsonObjectBuilder actual) {
    String text =
        expected.replaceAll("@(\\d\\d)", "'1970-01-01T00:00:$1.000000Z'").replace('\'', '"');
    try (JsonReader reader = Json.PROVIDER.createReader(new StringReader(text))) {
      assertEquals(reader.readObject(), actual.build());
    }
  }

  @Test
  void aSiteThatWasNeverHeardHasNoLagAndNoTimes() {
    assertJson(
        "{"
            + RULES
            + """
        'state':'invited','erasures':{'unconfirmed':0,'spared':0},
        'received':{'entries':0,'conflicts':0,'unverified':0,'bytesToday':0}}
        """,
        new SiteJson(Samples.invited("berlin"), NOW).status());
  }

  @Test
  void aSitesLagIsByTheClockOfHeadquarters() {
    assertJson(
        "{"
            + RULES
            + OMISSIONS
            + """
        'state':'failing','enrolled':@02,'lastContact':@49,'node':'n2',
        'lag':{'entries':7,'seconds':1.5},'skewSeconds':10,'complete':@30,'listedUntil':@29,
        'received':{'entries':11,'conflicts':12,'unverified':13,'bytesToday':14},
        'erasures':{'unconfirmed':4,'since':@40,'spared':3},
        'error':{'type':'local','message':'Broken','since':@09},
        'gap':{'time':@20,'latest':@19},'downGap':{'time':@22,'latest':@21}}
        """,
        new SiteJson(Samples.site("berlin", State.FAILING, 4), NOW).status());
  }

  @Test
  void aForkedSiteSaysWhatToDo() {
    JsonObject site = new SiteJson(Samples.site("berlin", State.FORKED, 0), NOW).status().build();
    assertEquals("site-forked", site.getJsonObject("error").getString("type"));
    assertTrue(site.getJsonObject("error").getString("message").contains("/sites/berlin/resync"));
    assertEquals("n1~0000000000000001", site.getJsonArray("forked").getString(0));
  }

  @Test
  void aLinkShowsBothDirections() {
    assertJson(
        "{"
            + RULES
            + OMISSIONS
            + """
        'url':'https://hq.example.org/parley','site':'berlin','state':'failing','node':'n1',
        'lastContact':@49,'lag':{'entries':7,'seconds':1.5},'skewSeconds':-10,
        'error':{'type':'local','message':'Broken','since':@09},
        'sent':{'entries':11,'conflicts':12,'gap':{'time':@20,'latest':@19}},'received':{'entries':5}}
        """,
        LinkJson.of(Samples.link(LinkStatus.State.FAILING), NOW));
  }

  @Test
  void aLinkCountsTheCorrectionsOfHeadquartersAndWarnsOfThem() {
    HqCorrections corrections = new HqCorrections(2, 20_000_000, 9_000_000);
    JsonObject link = LinkJson.of(Samples.link(LinkStatus.State.OFFLINE, corrections), NOW).build();
    assertEquals(
        "{'count':2,'latest':'1970-01-01T00:00:20.000000Z','since':'1970-01-01T00:00:09.000000Z'}",
        link.get("hqCorrections").toString().replace('"', '\''));
    assertEquals("site-entries-corrected", link.getJsonArray("warningCodes").getString(0));
  }

  @Test
  void everySiteThatHasEnrolledMustConfirmErasures() {
    assertJson("{}", SiteErasures.of(List.of(Samples.invited("rome"))));
    assertJson(
        "{'sites':{'confirmed':1,'unconfirmed':['oslo','paris']}}",
        SiteErasures.of(
            List.of(
                Samples.site("berlin", State.CONNECTED, 0),
                Samples.site("oslo", State.OFFLINE, 1),
                Samples.site("paris", State.REVOKED, 2),
                Samples.invited("rome"))));
  }
}
