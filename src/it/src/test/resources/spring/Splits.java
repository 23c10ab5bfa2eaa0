package org.example.shop;

import io.parley.embedded.ParleyNode;
import java.util.Set;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** SpringShopIT adds it to the example, to split the embedded nodes. */
@RestController
class Splits {
  private final ObjectProvider<ParleyNode> node;

  Splits(ObjectProvider<ParleyNode> node) {
    this.node = node;
  }

  @GetMapping("/split")
  void split(@RequestParam(defaultValue = "") Set<String> from) {
    node.getObject().peers().splitFrom(from);
  }
}
