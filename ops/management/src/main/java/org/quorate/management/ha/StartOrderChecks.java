package org.quorate.management.ha;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.quorate.ha.HaException;
import org.quorate.ha.OnIsolation;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.Resources;
import org.quorate.ha.config.SectionFile;

/**
 * Refuses a change of one resource that the start order of all does not allow. A fault that an editor has put into the files does not
 * block other changes.
 */
record StartOrderChecks(HaFiles files, Resources before, Resources after) {
    void check(String sid) {
        List<String> prerequisites = after.order().prerequisites(sid);
        if (!prerequisites.equals(before.order().prerequisites(sid))) {
            checkPrerequisites(sid, prerequisites);
            checkRules(sid);
        }
        for (String each : after.bySid().keySet()) {
            if (cannotPause(after, each) && !cannotPause(before, each)) {
                throw new HaException("'" + each + "' can have on-isolation freeze only if each of its prerequisites ("
                        + String.join(", ", after.order().prerequisites(each))
                        + ") is an address or is paused too; give it on-isolation auto or kill");
            }
        }
    }

    private void checkPrerequisites(String sid, List<String> prerequisites) {
        for (String each : prerequisites) {
            if (each.equals(sid)) {
                throw new HaException("'" + sid + "' cannot start after itself");
            }
            if (!after.bySid().containsKey(each)) {
                throw new HaException("the prerequisite '" + each + "' is not an HA resource; add it first");
            }
            if (after.order().isCyclic(each)) {
                throw new HaException(
                        "'" + sid + "' cannot start after '" + each + "', because the start order would have a cycle");
            }
        }
    }

    private void checkRules(String sid) {
        SectionFile rules = files.effectiveRules();
        Set<String> dropped = files.ruleFindings(rules, before.order()).keySet();
        files.ruleFindings(rules, after.order()).forEach((rule, reasons) -> {
            // A conflict names the rules of the file too, and the operator can change only those.
            if (!dropped.contains(rule) && rules.get(rule).isPresent()) {
                throw conflict(sid, "the rule '" + rule + "'", reasons);
            }
        });
        List<String> own =
                files.ruleFindings(rules, after.order()).get(after.order().ruleOf(sid));
        if (own != null && !after.order().prerequisites(sid).isEmpty()) {
            throw conflict(sid, "a rule that 'ha-manager rules config' shows as ignored", own);
        }
    }

    private HaException conflict(String sid, String rule, List<String> reasons) {
        return new HaException(
                "the start order keeps " + String.join(", ", after.order().group(sid))
                        + " on one node like a positive resource affinity rule, which conflicts with " + rule + ": "
                        + String.join("; ", new LinkedHashSet<>(reasons)));
    }

    private static boolean cannotPause(Resources resources, String sid) {
        Resource resource = resources.bySid().get(sid);
        return resource != null
                && resource.options().onIsolation() == OnIsolation.FREEZE
                && resources.order().onIsolation(sid) != OnIsolation.FREEZE;
    }

    static void requireNoDependents(Resources resources, String sid) {
        List<String> dependents = resources.bySid().keySet().stream()
                .filter(each -> !each.equals(sid)
                        && resources.order().prerequisites(each).contains(sid))
                .toList();
        if (!dependents.isEmpty()) {
            throw new HaException("'" + sid + "' is a prerequisite of " + String.join(", ", dependents)
                    + "; remove that first, or change its property 'after'");
        }
    }
}
