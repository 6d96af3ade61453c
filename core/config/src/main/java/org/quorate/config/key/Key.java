package org.quorate.config.key;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.config.cmap.CmapType;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.error.ConfigurationError;
import org.quorate.config.error.ErrorCode;

/**
 * All there is to say about one key of corosync.conf. A {@link Section} begins the description, {@link #means} ends it, and nothing changes
 * after that. {@link KeyValues} gives the value in a configuration.
 */
public final class Key {
    /** A limit of the effective value, beyond that of its type. */
    @FunctionalInterface
    interface Check {
        /** Why the value cannot be used, or {@code null}. */
        @Nullable
        String violation(long value, KeyValues others);
    }

    /** The lowest and the highest number that a key takes. */
    public record Limits(long minimum, long maximum) {}

    private final Section section;
    private final String name;
    private final CmapType type;
    private final List<Check> checks = new ArrayList<>();
    private int position;
    private String unit = "";
    private String range = "";
    private String meaning = "";
    private List<String> words = List.of();
    private @Nullable String wordRefusal;
    private String defaultText = "";
    private Function<KeyValues, @Nullable CmapValue> absent = _ -> null;
    private ToLongFunction<KeyValues> increase = _ -> 0;
    private Reload reload = Reload.AT_ONCE;
    private boolean isDerived;
    private boolean isZeroDefault;
    private boolean isFlag;
    private boolean isPublished;
    private boolean isSecret;
    private @Nullable Limits limits;
    private @Nullable Pattern synonyms;
    private boolean isIgnored;
    private boolean isForMulticast;

    Key(Section section, String name, CmapType type) {
        this.section = section;
        this.name = name;
        this.type = type;
    }

    // ---- describing it

    Key unit(String word) {
        unit = word;
        return this;
    }

    Key byDefault(long number) {
        defaultText = Long.toString(number);
        absent = _ -> CmapValue.ofInteger(type, number);
        return this;
    }

    Key byDefault(String text) {
        defaultText = text;
        absent = _ -> CmapValue.string(text);
        return this;
    }

    /** {@code yes} or {@code no}; any other word is the default, as in the original. */
    Key flag(boolean byDefault) {
        isFlag = true;
        return oneOf("yes", "no").byDefault(byDefault ? "yes" : "no");
    }

    /** The default follows from more than keys, so who reads the key works it out. */
    Key derived(String rule) {
        defaultText = rule;
        isDerived = true;
        return this;
    }

    Key derived(String rule, ToLongFunction<KeyValues> formula) {
        absent = others -> CmapValue.ofInteger(type, formula.applyAsLong(others));
        return derived(rule);
    }

    Key derivedText(String rule, Function<KeyValues, String> formula) {
        absent = others -> CmapValue.string(formula.apply(others));
        return derived(rule);
    }

    /** Added to the value, be it given or the default. */
    Key increasedBy(ToLongFunction<KeyValues> formula) {
        increase = formula;
        return this;
    }

    Key zeroIsDefault() {
        isZeroDefault = true;
        return this;
    }

    /** The words that it knows. Without {@link #orRefused} another one is left to who reads the key. */
    Key oneOf(String... known) {
        words = List.of(known);
        return range(String.join(", ", known));
    }

    /** Sets the numbers that {@link #accepts} allows beside the words. The engine does not enforce them. */
    Key between(long minimum, long maximum) {
        limits = new Limits(minimum, maximum);
        return range((range.isEmpty() ? "" : range + ", or ") + minimum + " to " + maximum);
    }

    /** Sets other spellings of the words, which {@link #accepts} allows but the manual does not list. */
    Key orMatching(String regex) {
        synonyms = Pattern.compile(regex);
        return this;
    }

    /** The parser's error for another word. */
    Key orRefused(String refusal) {
        wordRefusal = refusal;
        return this;
    }

    /** @param title of the key in the error */
    Key atLeast(int minimum, String title) {
        return range(minimum + " or more")
                .check((value, _) -> value >= minimum
                        ? null
                        : "The " + title + " parameter (" + withUnit(value) + ") may not be less than ("
                                + withUnit(minimum) + ").");
    }

    private String withUnit(long value) {
        return (value + " " + unit).strip();
    }

    /** What the manual says of limits that a {@link #check} or the reader of the key keeps. */
    Key range(String text) {
        range = text;
        return this;
    }

    Key check(Check check) {
        checks.add(check);
        return this;
    }

    Key onReload(Reload effect) {
        reload = effect;
        return this;
    }

    /** Only for what corosync publishes: a client is not to see a difference. */
    Key published() {
        isPublished = true;
        return this;
    }

    Key secret() {
        isSecret = true;
        return this;
    }

    /** Marks a key that is stored but changes nothing. */
    Key ignored() {
        isIgnored = true;
        return this;
    }

    /** Marks a key that only the transport udp reads. */
    Key forMulticast() {
        isForMulticast = true;
        return this;
    }

    /** Ends the description with the manual's words. */
    Key means(String text) {
        meaning = text;
        position = section.add(this);
        return this;
    }

    // ---- asking it

    public Section section() {
        return section;
    }

    /** As it stands in its section. */
    public String name() {
        return name;
    }

    /** With its section, without the number of a link or node: {@code totem.interface.ttl}. */
    public String path() {
        return section.path() + '.' + name;
    }

    /** In {@link Section#keys}. */
    public int position() {
        return position;
    }

    /** In the map. */
    public CmapType type() {
        return type;
    }

    /** Empty if it has none. */
    public String unitText() {
        return unit;
    }

    /** Empty if the type says all. */
    public String rangeText() {
        return range;
    }

    /** The value or the rule; empty if there is none. */
    public String defaultText() {
        return defaultText;
    }

    public String meaning() {
        return meaning;
    }

    public Reload reload() {
        return reload;
    }

    /** Whether its default follows from something else. */
    public boolean isDerived() {
        return isDerived;
    }

    /** Whether to give 0 is to give nothing. */
    public boolean isZeroDefault() {
        return isZeroDefault;
    }

    /** Whether it is {@code yes} or {@code no}, as a number 1 or 0. */
    public boolean isFlag() {
        return isFlag;
    }

    /** Whether its value is not to be shown. */
    public boolean isSecret() {
        return isSecret;
    }

    /** Whether it is stored but changes nothing in Quorate. */
    public boolean isIgnored() {
        return isIgnored;
    }

    /** Whether only the transport udp reads it. */
    public boolean isForMulticast() {
        return isForMulticast;
    }

    /** The words that it knows; empty if it takes a number or any text. */
    public List<String> words() {
        return words;
    }

    /** The numbers that it takes; {@code null} if only its type or its words limit it. */
    public @Nullable Limits limits() {
        return limits;
    }

    /** Whether the text is one of its words or a decimal number within its limits. A key without either accepts any text. */
    public boolean accepts(String text) {
        if (limits != null && text.matches("[+-]?[0-9]{1,18}")) {
            long number = Long.parseLong(text);
            return number >= limits.minimum() && number <= limits.maximum();
        }
        return (limits == null && words.isEmpty())
                || knows(text)
                || (synonyms != null && synonyms.matcher(text).matches());
    }

    /** Why the parser refuses this text, or {@code null}. */
    public @Nullable String refusal(String text) {
        return knows(text) ? null : wordRefusal;
    }

    boolean knows(String word) {
        return words.contains(word);
    }

    boolean isPublished() {
        return isPublished;
    }

    @Nullable
    CmapValue defaultIn(KeyValues others) {
        return absent.apply(others);
    }

    long increaseIn(KeyValues others) {
        return increase.applyAsLong(others);
    }

    Stream<ConfigurationError> violationsIn(KeyValues values) {
        return checks.stream()
                .flatMap(check -> Stream.ofNullable(check.violation(values.number(this), values)))
                .map(text -> ConfigurationError.of(ErrorCode.VALUE_OUT_OF_RANGE, path(), text));
    }

    @Override
    public String toString() {
        return path();
    }
}
