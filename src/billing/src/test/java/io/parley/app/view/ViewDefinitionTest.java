package io.parley.app.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.InvalidInputException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ViewDefinitionTest {
  private static ViewDefinition parse(String json) {
    return ViewDefinition.parse(json.replace('\'', '"'));
  }

  @Test
  void itsJsonHasTheDefaultsAndReadsBackAlike() {
    assertEquals(
        "{'streams':['a.*'],'zone':'UTC','fields':{},'values':{'count':{'count':true}}}",
        parse("{'streams':'a.*'}").json().toString().replace('"', '\''));
    ViewDefinition full =
        parse(
            "{'streams':['a'],'where':{'/t':[1,'x']},'time':'/at','zone':'Asia/Tokyo','key':'/k',"
                + "'fields':{'m':'/m'},'values':{'s':{'sum':'/v','optional':true},'u':{'unique':''}}}");
    assertEquals(full, ViewDefinition.parse(full.json().toString()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          []                                                            | definition: got an empty array
          {}                                                            | streams: got nothing
          {'streams':'a','streams':'b'}                                 | definition: got the name "streams" twice
          {'streams':[]}                                                | streams: got 0
          {'streams':['a b']}                                           | streams: got "a b"
          {'streams':'a','timezone':'UTC'}                              | field "timezone": unknown
          {'streams':'a','zone':'Berlin'}                               | zone: got "Berlin"
          {'streams':'a','time':'data.time'}                            | time: got "data.time", want a JSON Pointer
          {'streams':'a','where':{'type':'x'}}                          | where: got "type"
          {'streams':'a','where':{'/type':[{}]}}                        | where./type: got an object
          {'streams':'a','fields':['/a']}                               | fields: got an array
          {'streams':'a','fields':{'key':'/a'}}                         | fields: got "key"
          {'streams':'a','fields':{'a':'/~2'}}                          | fields.a: got "/~2"
          {'streams':'a','values':{'v':'/a'}}                           | values.v: got "/a"
          {'streams':'a','values':{'v':{'median':'/a'}}}                | values.v: got ["median"]
          {'streams':'a','values':{'v':{'count':'/a'}}}                 | values.v.count: got "/a"
          {'streams':'a','values':{'v':{'sum':'/a','optional':'yes'}}}  | values.v.optional: got "yes"
          {'streams':'a','fields':{'v':'/a'},'values':{'v':{'sum':''}}} | values: got "v"
          """)
  void anErrorNamesTheField(String json, String start) {
    String message = assertThrows(InvalidInputException.class, () -> parse(json)).getMessage();
    assertTrue(message.startsWith(start), message);
  }

  @Test
  void fieldsAreLimited() {
    String fields =
        IntStream.range(0, 17).mapToObj(i -> "'f" + i + "':''").collect(Collectors.joining(","));
    var refusal =
        assertThrows(
            InvalidInputException.class, () -> parse("{'streams':'a','fields':{" + fields + "}}"));
    assertEquals("fields: got 17, want at most 16", refusal.getMessage());
  }
}
