package io.parley.app.load;

import java.text.Normalizer;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Tells whether a column has the exporter's own number for each row, in any language.
 *
 * <p>Its values must be different and look like codes. That is also true of customers' numbers in a
 * file with one row for each customer, so one more sign is needed. The name may say that it numbers
 * sales or the like. Otherwise the values decide: an exporter hands its numbers out as time passes,
 * or makes them long and random and puts them first.
 */
final class OwnNumbers {
  private static final int MIN_ROWS = 3;
  private static final int LONG_CODE = 16;

  private static final Pattern NUMBER =
      words(
          "id|uuid|guid|n|no|nr|nro|num|ref\\w*|\\w*(nummer|number|numero|numer|szam\\w?|nr)|numar\\w*|cislo|broj|cod\\w*|kod\\w*|номер|код|ид|αριθμος|κωδικος",
          "番号|编号|編號|单号|單號|流水号|번호|رقم|شماره|מספר|संख्या|เลขที่|id$");
  private static final Pattern SALE =
      words(
          "(sale|order|invoice|receipt|transa[ckz]|payment|booking|ticket|venda|venta|vente|vendita|pedido|ordine|commande|fa[ck]?t+ur|recibo|pag[ao]|paiement|opera[ctz]|bestell|auftrag|rechnung|beleg|buchung|zamowieni|objednav|siparis|pesanan|заказ|замовлен|продаж|чек|операц|транзакц|платеж|παραγγελ)\\w*",
          "注文|取引|伝票|請求|订单|訂單|交易|流水|发票|주문|거래|طلب|فاتورة|הזמנה|חשבונית|ऑर्डर|คำสั่งซื้อ");

  /** Somebody or something that many rows may refer to, or a measurement. */
  private static final Pattern OTHER =
      words(
          "(customer|client|user|member|account|buyer|payer|donor|employee|patient|subscri|contract|device|meter|reading|balance|product|produ[ikt]|item|arti[ck]|sku|ean|isbn|iban|card|phone|tele[fp]|mobile|zip|post|tax|vat|cpf|cnpj|nif|dni|kund|klant|klient|asiak|zakazn|ugyfel|musteri|pelanggan|usuari|utilisat|utente|benutzer|mitglied|socio|comprador|cuenta|conta|compte|konto|saldo|клиент|клієнт|покупател|пользовател|абонент|телефон|товар|артикул|инн|πελατ)\\w*|row|line|zeile|п/п",
          "顧客|会員|商品|電話|客户|客戶|用户|会员|电话|고객|회원|상품|전화|عميل|هاتف|مشتری|לקוח|ग्राहक|ลูกค้า");

  static final Pattern CODE = Pattern.compile("(?=.*\\p{Nd})#?[\\p{L}\\p{Nd}][-_/\\p{L}\\p{Nd}]*");

  /** A date, or a time as seconds or milliseconds since 1970. */
  private static final Pattern TIME =
      Pattern.compile(
          "\\d{1,4}[-/]\\w{1,3}[-/]\\d{1,4}|20\\d\\d-?[01]\\d([0-3]\\d(T?\\d{4}|T?\\d{6})?Z?)?|1[4-9]\\d{8}(\\d{3})?");

  /** Sorts shorter codes first, so that A9 comes before A10. */
  private static final Comparator<String> BY_NUMBER =
      Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

  private OwnNumbers() {}

  /**
   * Matches any of {@code whole} as a whole word, and any of {@code parts} anywhere. The latter are
   * for the scripts that put no blanks between words.
   */
  private static Pattern words(String whole, String parts) {
    return Pattern.compile("(?U)\\b(" + plain(whole) + ")\\b|" + plain(parts));
  }

  /** Drops accents, and spells out signs such as º and №. */
  private static String plain(String text) {
    return Normalizer.normalize(text, Normalizer.Form.NFKD).replaceAll("\\p{M}", "");
  }

  /**
   * Whether the column has the exporter's own number, by the rules in the class comment.
   *
   * @param first whether it is the file's first column
   * @param times the time of each value's row; empty if the rows have none
   */
  static boolean identifies(String column, boolean first, List<String> values, List<String> times) {
    String name = IdColumns.words(plain(column));
    if (OTHER.matcher(name).find()
        || !values.stream().allMatch(CODE.asMatchPredicate())
        || values.stream().distinct().count() < values.size()) {
      return false;
    }
    boolean numbered = NUMBER.matcher(name).find();
    if (numbered && SALE.matcher(name).find()) {
      return true;
    }
    int shortest = values.stream().mapToInt(String::length).min().orElse(0);
    int longest = values.stream().mapToInt(String::length).max().orElse(0);
    // The name does not settle it, so the values must: they need at least four characters and
    // nearly one length, must not be times themselves, and must belong to enough different times.
    if (values.size() < MIN_ROWS
        || shortest < 4
        || longest > shortest + 1
        || values.stream().allMatch(TIME.asMatchPredicate())
        || times.stream().distinct().count() < MIN_ROWS) {
      return false;
    }
    boolean lettered = values.stream().allMatch(value -> value.matches(".*\\p{L}.*"));
    // Whole numbers that grow may also be the readings of a meter.
    boolean codes = numbered || lettered || first || shortest >= LONG_CODE;
    boolean random = first && lettered && shortest >= LONG_CODE;
    return (codes && followsTime(values, times))
        || (random && times.stream().allMatch(time -> time.contains(":")));
  }

  /** Whether later rows have higher numbers, with at most one exception in ten. */
  private static boolean followsTime(List<String> values, List<String> times) {
    List<Integer> order =
        IntStream.range(0, values.size())
            .boxed()
            .sorted(Comparator.comparing(values::get, BY_NUMBER))
            .toList();
    int rises = 0;
    int falls = 0;
    for (int i = 1; i < order.size(); i++) {
      int step = times.get(order.get(i)).compareTo(times.get(order.get(i - 1)));
      rises += step > 0 ? 1 : 0;
      falls += step < 0 ? 1 : 0;
    }
    return 10 * falls <= rises;
  }
}
