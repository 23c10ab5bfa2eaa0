package io.parley.api.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class JsonMembersTest {
  @Test
  void valuesAreGivenAsTheyWereWritten() {
    assertEquals(List.of(), JsonMembers.values(" {} "));
    assertEquals(
        List.of("1.0E+2", "\"a:\\\"},{\\\\\"", "{ \"x\" : [1, {\"y\":\":\"}] , \"z\":{}}", "[ ]"),
        JsonMembers.values(
            "{\"a,\" : 1.0E+2 ,\"\\\":{\":\"a:\\\"},{\\\\\","
                + "\"c\": { \"x\" : [1, {\"y\":\":\"}] , \"z\":{}}\n,\"d\":[ ]\t}"));
  }
}
