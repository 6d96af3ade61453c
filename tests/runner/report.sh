# shellcheck shell=bash disable=SC2154 # check and its parts share their variables
# Sourced by check: summarizes the results of the run from surefire's reports.

SLOWEST_CLASSES=20

# Prints a line for each test class: its seconds, its numbers of tests, failed tests and skipped tests, and its name.
class_results() {
    find ./*/*/target/surefire-reports -name 'TEST-*.xml' -exec grep -h -m 1 '<testsuite ' {} + 2>/dev/null |
        awk '
            function attribute(name) {
                return match($0, " " name "=\"[^\"]*\"") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 4) : 0
            }
            attribute("tests") + 0 > 0 {
                print attribute("time"), attribute("tests"), attribute("failures") + attribute("errors"), attribute("skipped"), attribute("name")
            }'
}

# Prints why tests have failed, and the end of the log of each step that has failed for another reason.
show_failures() {
    local name
    awk '$3 > 0 { print $5 }' <<<"$1" | while read -r name; do
        cat ./*/*/target/surefire-reports/"$name".txt | cut -c 1-400 | head -n 150
    done
    for name in "${failed_steps[@]}"; do
        echo "check: the step '$name' has failed; the full log is ${logs#"$root"/}/$name.log"
        { grep -m 60 -E '^\[(ERROR|WARNING)\] [^*]' "$logs/$name.log" || tail -n 20 "$logs/$name.log"; } | cut -c 1-400
    done
}

# Prints a line for each failed test, with the beginning of its message, for those who see only the end of the output.
summarize_failures() {
    local name
    awk '$3 > 0 { print $5 }' <<<"$1" | while read -r name; do
        awk '
            function flush() { if (test) print "FAILED: " substr(test ":" message, 1, 600); test = message = "" }
            / <<< (FAILURE|ERROR)!$/ { flush(); test = $0; sub(/^org\.quorate\./, "", test); sub(/ -- Time elapsed.*/, "", test); next }
            test && length(message) < 600 { gsub(/[ \t]+/, " "); sub(/^ ?/, " "); message = message $0 }
            END { flush() }' ./*/*/target/surefire-reports/"$name".txt | head -n 3 | grep . || echo "FAILED: $name"
    done
}

# Prints the failures, the slowest classes and a summary line. It fails if a test or a step has failed, or if no test has run.
report() {
    local results passed failed skipped last
    results=$(class_results)
    show_failures "$results"
    if [ -n "$results" ]; then
        echo "The slowest test classes:"
        sort -rn <<<"$results" | head -n $SLOWEST_CLASSES | awk '{ sub(/^org\.quorate\./, "", $5); printf "%7.0f s  %s\n", $1, $5 }'
    fi
    summarize_failures "$results"
    read -r passed failed skipped <<<"$(awk '{ all += $2; failed += $3; skipped += $4 } END { print all - failed - skipped, failed + 0, skipped + 0 }' <<<"$results")"

    last="$passed passed, $failed failed, $skipped skipped in $((SECONDS / 60)) min $((SECONDS % 60)) s"
    [ "$skipped" -eq 0 ] || last+="; skipped in $(awk '$4 > 0 { sub(/.*\./, "", $5); print $5 }' <<<"$results" | sort | paste -s -d ' ')"
    [ ${#left_out[@]} -eq 0 ] || last+=$(printf '; not run: %s' "${left_out[@]}")
    if [ ${#failed_steps[@]} -gt 0 ]; then
        last+="; failed steps: ${failed_steps[*]}"
    elif [ $((passed + failed)) -eq 0 ]; then
        last+="; no test ${subject:+named $subject }has run"
    fi
    echo "$last"
    [ "$passed" -gt 0 ] && [ "$failed" -eq 0 ] && [ ${#failed_steps[@]} -eq 0 ]
}
