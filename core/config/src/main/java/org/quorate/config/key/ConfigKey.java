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
 * The complete description of one corosync.conf key. A {@link ConfigSection} starts the description and {@link #means}
 * completes it, after which it is immutable. {@link ConfigKeyValues} returns the key's value in a configuration.
 */
public final class ConfigKey {
    /** A constraint on the effective value, in addition to that of its type. */
    @FunctionalInterface
    interface Check {
        /** Returns why the value cannot be used, or {@code null} if it can. */
        @Nullable
        String violation(long value, ConfigKeyValues others);
    }

    /** The minimum and maximum number that a key accepts. */
    public record Limits(long minimum, long maximum) {}

    private final ConfigSection section;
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
    private Function<ConfigKeyValues, @Nullable CmapValue> absent = _ -> null;
    private ToLongFunction<ConfigKeyValues> increase = _ -> 0;
    private ReloadBehavior reload = ReloadBehavior.AT_ONCE;
    private boolean isDerived;
    private boolean isZeroDefault;
    private boolean isFlag;
    private boolean isPublished;
    private boolean isSecret;
    private @Nullable Limits limits;
    private @Nullable Pattern synonyms;
    private boolean isIgnored;
    private boolean isForMulticast;

    ConfigKey(ConfigSection section, String name, CmapType type) {
        this.section = section;
        this.name = name;
        this.type = type;
    }

    // ---- Building the description

    ConfigKey unit(String word) {
        unit = word;
        return this;
    }

    ConfigKey byDefault(long number) {
        defaultText = Long.toString(number);
        absent = _ -> CmapValue.ofInteger(type, number);
        return this;
    }

    ConfigKey byDefault(String text) {
        defaultText = text;
        absent = _ -> CmapValue.string(text);
        return this;
    }

    /** Makes the key a {@code yes}/{@code no} flag. As in corosync, any other value means the default. */
    ConfigKey flag(boolean byDefault) {
        isFlag = true;
        return oneOf("yes", "no").byDefault(byDefault ? "yes" : "no");
    }

    /** Declares a default that depends on more than other keys, so the code that reads the key must compute it. */
    ConfigKey derived(String rule) {
        defaultText = rule;
        isDerived = true;
        return this;
    }

    ConfigKey derived(String rule, ToLongFunction<ConfigKeyValues> formula) {
        absent = others -> CmapValue.ofInteger(type, formula.applyAsLong(others));
        return derived(rule);
    }

    ConfigKey derivedText(String rule, Function<ConfigKeyValues, String> formula) {
        absent = others -> CmapValue.string(formula.apply(others));
        return derived(rule);
    }

    /** Sets an amount that is added to the value, whether it is configured or the default. */
    ConfigKey increasedBy(ToLongFunction<ConfigKeyValues> formula) {
        increase = formula;
        return this;
    }

    ConfigKey zeroIsDefault() {
        isZeroDefault = true;
        return this;
    }

    /** Sets the allowed values. Without {@link #orRefused}, other values are left to the code that reads the key. */
    ConfigKey oneOf(String... known) {
        words = List.of(known);
        return range(String.join(", ", known));
    }

    /** Sets the numbers that {@link #accepts} allows in addition to the keywords. The engine does not enforce them. */
    ConfigKey between(long minimum, long maximum) {
        limits = new Limits(minimum, maximum);
        return range((range.isEmpty() ? "" : range + ", or ") + minimum + " to " + maximum);
    }

    /** Sets other spellings of the words, which {@link #accepts} allows but the manual does not list. */
    ConfigKey orMatching(String regex) {
        synonyms = Pattern.compile(regex);
        return this;
    }

    /** Makes the parser reject other values with this error. */
    ConfigKey orRefused(String refusal) {
        wordRefusal = refusal;
        return this;
    }

    /**
     * Sets a minimum.
     *
     * @param title the name of the key in the error message
     */
    ConfigKey atLeast(int minimum, String title) {
        return range(minimum + " or more")
                .check((value, _) -> value >= minimum
                        ? null
                        : "The " + title + " parameter (" + withUnit(value) + ") may not be less than ("
                                + withUnit(minimum) + ").");
    }

    private String withUnit(long value) {
        return (value + " " + unit).strip();
    }

    /** Sets the manual's text for limits that are enforced by a {@link #check} or by the code that reads the key. */
    ConfigKey range(String text) {
        range = text;
        return this;
    }

    ConfigKey check(Check check) {
        checks.add(check);
        return this;
    }

    ConfigKey onReload(ReloadBehavior effect) {
        reload = effect;
        return this;
    }

    /**
     * Publishes the key under {@code runtime.config}. Use it only for keys that corosync publishes, so that clients see
     * no difference.
     */
    ConfigKey published() {
        isPublished = true;
        return this;
    }

    ConfigKey secret() {
        isSecret = true;
        return this;
    }

    /** Marks a key that is stored but changes nothing. */
    ConfigKey ignored() {
        isIgnored = true;
        return this;
    }

    /** Marks a key that only the transport udp reads. */
    ConfigKey forMulticast() {
        isForMulticast = true;
        return this;
    }

    /** Completes the description with the text for the manual. */
    ConfigKey means(String text) {
        meaning = text;
        position = section.add(this);
        return this;
    }

    // ---- Accessors

    public ConfigSection section() {
        return section;
    }

    /** Returns the name as it is written in its section. */
    public String name() {
        return name;
    }

    /**
     * Returns the name with its section, without the number of a link or node, for example {@code totem.interface.ttl}.
     */
    public String path() {
        return section.path() + '.' + name;
    }

    /** Returns the index in {@link ConfigSection#keys}. */
    public int position() {
        return position;
    }

    /** Returns the type of the value in the map. */
    public CmapType type() {
        return type;
    }

    /** Returns the unit, or an empty string if there is none. */
    public String unitText() {
        return unit;
    }

    /** Returns the allowed values as text, or an empty string if only the type limits them. */
    public String rangeText() {
        return range;
    }

    /** Returns the default value or the rule that derives it, or an empty string if there is none. */
    public String defaultText() {
        return defaultText;
    }

    public String meaning() {
        return meaning;
    }

    public ReloadBehavior reload() {
        return reload;
    }

    /** Returns whether the default is derived from something else. */
    public boolean isDerived() {
        return isDerived;
    }

    /** Returns whether the value 0 selects the default. */
    public boolean isZeroDefault() {
        return isZeroDefault;
    }

    /** Returns whether the key is a flag: {@code yes} or {@code no}, which read as the numbers 1 and 0. */
    public boolean isFlag() {
        return isFlag;
    }

    /** Returns whether the value must not be shown. */
    public boolean isSecret() {
        return isSecret;
    }

    /** Returns whether the key is stored but has no effect in Quorate. */
    public boolean isIgnored() {
        return isIgnored;
    }

    /** Returns whether only the transport udp reads the key. */
    public boolean isForMulticast() {
        return isForMulticast;
    }

    /** Returns the allowed keywords, or an empty list if the key takes a number or any text. */
    public List<String> words() {
        return words;
    }

    /** Returns the allowed range of numbers, or {@code null} if only the type or the keywords limit the key. */
    public @Nullable Limits limits() {
        return limits;
    }

    /**
     * Returns whether the text is one of the keywords or a decimal number within the limits. A key with neither accepts
     * any text.
     */
    public boolean accepts(String text) {
        if (limits != null && text.matches("[+-]?[0-9]{1,18}")) {
            long number = Long.parseLong(text);
            return number >= limits.minimum() && number <= limits.maximum();
        }
        return (limits == null && words.isEmpty())
                || knows(text)
                || (synonyms != null && synonyms.matcher(text).matches());
    }

    /** Returns why the parser rejects this text, or {@code null} if it accepts it. */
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
    CmapValue defaultIn(ConfigKeyValues others) {
        return absent.apply(others);
    }

    long increaseIn(ConfigKeyValues others) {
        return increase.applyAsLong(others);
    }

    Stream<ConfigurationError> violationsIn(ConfigKeyValues values) {
        return checks.stream()
                .flatMap(check -> Stream.ofNullable(check.violation(values.number(this), values)))
                .map(text -> ConfigurationError.of(ErrorCode.VALUE_OUT_OF_RANGE, path(), text));
    }

    @Override
    public String toString() {
        return path();
    }
}
