/*
 * Point 6 of the argument in docs/internals/ha-leases.md, as the class MasterTerm implements it. Three nodes claim the term twice each,
 * at any time, and write manager_status any number of times. Each step is one call of the file system, which orders all of them.
 * Each BREAK_ switch removes one rule, and must lead to a counterexample.
 */

#define NODES 3
#define CLAIMS 2

/* The content of ha/master_term. The terms are numbered in the order of their writes. */
byte term;
bool hasDraft[NODES];

/* The latest term in which a master has read manager_status. No earlier master may write it afterwards. */
byte readInTerm;

active [NODES] proctype master() {
    byte claims, own, other;
    do
    :: claims < CLAIMS ->
        d_step { claims++; term++; own = term };
#ifndef BREAK_DELETE_DRAFTS
        for (other : 0 .. NODES - 1) {
            if
            :: hasDraft[other] -> hasDraft[other] = false
            :: else
            fi
        }
#endif
        readInTerm = (own > readInTerm -> own : readInTerm);
        do
        :: true ->
#ifdef BREAK_DRAFT_FIRST
            if
            :: term == own -> hasDraft[_pid] = true
            :: else -> break
            fi;
#else
            hasDraft[_pid] = true;
            if
            :: term == own
            :: else -> hasDraft[_pid] = false; break
            fi;
#endif
            /* The rename fails if the draft has been deleted. */
            d_step { assert(!hasDraft[_pid] || own >= readInTerm); hasDraft[_pid] = false }
        :: break
        od
    :: break
    od
}
