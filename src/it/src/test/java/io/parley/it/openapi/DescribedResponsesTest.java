package io.parley.it.openapi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DescribedResponsesTest {
  private static final String ENTRY =
      "'origin':'n1~0123456789abcdef','sequence':0,'timestamp':'2026-01-01T00:00:00Z','mediaType':'a/b','size':1";
  private static final String PROBLEM =
      "{'type':'about:blank','title':'t','status':404,'detail':'d','instance':'/'}";

  private final Map<String, List<String>> headers =
      new HashMap<>(Map.of("Cross-Origin-Resource-Policy", List.of("same-origin")));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GET /maxima/m?a=b | 200 | json;charset=UTF-8 | {'name':'m','value':'1'}
          GET /maxima/m | 404 | problem+json | PROBLEM
          POST /maxima/m | 200 | json | {'name':'m'}
          GET /streams/a.%2A | 200 | json | {'pattern':'a.*','erasable':true}
          HEAD /maxima/m | 200 | json | ''
          OPTIONS /maxima/m | 200 | json | ''
          DELETE /maxima/m | 204 | json | ''
          GET /nothing | 404 | problem+json | PROBLEM
          GET /registers/r | 200 | json | anything
          GET /checkpoints/policy | 200 | json | {'interval':null,'timeout':'PT0.5S','retain':1}
          GET /tlog/o/tile/bodies/x001/002.p/3 | 200 | x-ndjson | {}
          GET /views/v/entries | 200 | json | {'items':[{ENTRY,'site':'s','json':{'a':1e9999999999}}],'more':false}
          """)
  void acceptsWhatIsDescribed(String call, int status, String subtype, String body) {
    assertEquals(List.of(), mismatches(call, status, subtype, body));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GET /nothing | 200 | json | {} | the route is not
          GET /nothing | 404 | xml | <a/> | the media type is not
          GET /maxima/m | 409 | problem+json | PROBLEM | the status is not
          GET /maxima/m | 404 | json | PROBLEM | the media type is not
          DELETE /maxima/m | 202 | json | {} | no body is
          GET /maxima/m | 200 | json | '' | not JSON
          GET /maxima/m | 200 | json | {'name':'m','value':'1'}} | not JSON
          GET /maxima/m | 200 | json | {'name':'m'} | value
          GET /maxima/m | 200 | json | {'name':'m','value':1} | body/value:
          GET /maxima/m | 200 | json | {'name':'m','value':'one'} | body/value:
          GET /maxima/m | 200 | json | {'name':null,'value':'1'} | body/name:
          GET /maxima/m | 200 | json | {'name':'m','value':'1','extra':1} | extra
          POST /groups/g/checkpoints | 202 | json | {'checkpointRequested':'today'} | date-time
          POST /maxima/m | 200 | json | {'name':'m','value':'one'} | body/value:
          GET /streams/a.* | 200 | json | {'pattern':'a.*'} | erasable
          POST /streams/a/events | 201 | json | '' | not JSON
          DELETE /checkpoints/c | 200 | json | {'id':'c','ended':'never'} | body/ended:
          GET /log/entries | 200 | json | {'items':[{ENTRY,'extra':1},{ENTRY,'extra':2}]} | body/items/*:
          GET /views/v/entries | 200 | json | {'items':[{ENTRY,'extra':1}],'more':false} | extra
          """)
  void namesWhatIsWrong(String call, int status, String subtype, String body, String fault) {
    List<String> found = mismatches(call, status, subtype, body);
    assertEquals(1, found.size(), found::toString);
    assertTrue(found.get(0).contains(fault), found::toString);
  }

  @Test
  void onlyTheServerMaySendAnErrorThatIsNoProblem() {
    assertEquals(1, mismatches("GET /status", 503, "xhtml+xml", "<html/>").size());
    headers.clear();
    assertEquals(List.of(), mismatches("GET /status", 503, "xhtml+xml", "<html/>"));
    assertEquals(List.of(), mismatches("GET /status", 404, "xhtml+xml", "<html/>"));
    assertEquals(1, mismatches("GET /status", 200, "xhtml+xml", "<html/>").size());
  }

  private List<String> mismatches(String call, int status, String subtype, String body) {
    String[] parts = call.split(" ", 2);
    headers.put("Content-Type", List.of("application/" + subtype));
    String json = body.replace("ENTRY", ENTRY).replace("PROBLEM", PROBLEM).replace('\'', '"');
    return DescribedResponses.TODAY.mismatches(
        new Exchange(
            HttpRequest.newBuilder(URI.create("http://localhost/parley/api/v1" + parts[1]))
                .method(parts[0], HttpRequest.BodyPublishers.noBody())
                .build(),
            status,
            HttpHeaders.of(headers, (name, value) -> true),
            Optional.of(json.getBytes(UTF_8))));
  }
}
