/*
 * The commit protocol of pmxcfs (spec 60 §4.9 and §4.10), as ChangeCommitter, CommitAckTable and CommitLogRecovery implement it, for three
 * nodes. docs/internals/filesystem-guarantees.md#why-a-committed-change-survives has the argument. Each BREAK_ switch removes one rule, and each SHOW_ switch forbids something that
 * the protocol must be able to do. Both must lead to a counterexample.
 *
 * The model allows more than the code does, which keeps it small:
 *
 * - A member acknowledges whatever it stores at once.
 * - There is no channel and no table of acknowledgements. Each decision may use any acknowledgements that have been sent so far, and need
 *   never be taken. That includes every way to delay, bundle, reorder, repeat or lose them, for each receiver separately.
 * - Each member may skip any change, as it can when the ring breaks. The changes are numbered in the order of the first term, and may
 *   arrive in any order in later ones.
 * - Every member may act as the writer of each change that was not carried into its term.
 *
 * A node that is killed or partitioned just takes no steps, because all of its variables are in its commit log. A node that is left out of
 * a new term goes on in its old one.
 */

#define NODES 3

/* The number of terms in which changes are made. The recovery after the last one is checked too. */
#ifndef TERMS
#define TERMS 2
#endif

/* This is 2 or 3. */
#ifndef CHANGES
#define CHANGES 2
#endif

/* A sequence of changes has two bits for each, and is its own hash. Positions count from the empty tree, and not from the term's. */
#define LENGTH(s) (((s) > 0) + ((s) > 3) + ((s) > 15))
#define PREFIX(s, p) ((s) & ((1 << 2 * (p)) - 1))
#define EXTENDS(s, prefix) (PREFIX(s, LENGTH(prefix)) == (prefix))
#define LAST(s) ((s) >> 2 * LENGTH((s) >> 2))
#define APPENDED(s, c) ((s) | (c) << 2 * LENGTH(s))
#define CONTAINS(s, c) (((s) & 3) == (c) || ((s) >> 2 & 3) == (c) || (s) >> 4 == (c))

/* A set of nodes has one bit for each. */
#define ALL 7
#define ONLY(n) (1 << (n))
#define IS_MAJORITY(set) (((set) & ((set) - 1)) != 0)

#define MAX(a, b) ((a) > (b) -> (a) : (b))

typedef Log {
    byte promised, term;
    byte changes;
    byte applied, confirmed
}

typedef Term {
    byte members;

    /* The log with which the term begins, and how much of it the leader's tree has. */
    byte carried, base;

    /* The latest acknowledgement of each member. It stands for the earlier ones too, which acknowledge its prefixes. */
    byte ackChanges[NODES], ackConfirmed[NODES]
}

Log logs[NODES];
Term terms[TERMS + 1];
byte lastTerm;

/* The longest sequence that any node has applied. A caller gets its answer when its node applies the change. */
byte history;

/* These have a meaning only within one step. */
hidden byte n, t, received, confirming, tree, rank, ownRank, bestRank;

#define OWN logs[_pid]
#define TERM terms[OWN.term]
#define IS_IN_TERM (OWN.term > 0 && OWN.term == OWN.promised)
#define HAS_PENDING (IS_IN_TERM && OWN.applied < LENGTH(OWN.changes))
#define MAY_RECEIVE(c) (IS_IN_TERM && (c) <= CHANGES && (OWN.term == 1 -> (c) > LAST(OWN.changes) : !CONTAINS(OWN.changes, c)))

#ifdef BREAK_EPOCH
/* The code's positions count from the term's tree, so the hash of another term's acknowledgement matches only if the trees are equal. */
#define COUNTS_TERM(t) (t <= OWN.term && terms[t].base == TERM.base)
#else
#define COUNTS_TERM(t) (t == OWN.term)
#endif

#ifdef BREAK_BUNDLE_HASH
#define COMPARES_DELIVERED false
#else
#define COMPARES_DELIVERED true
#endif

#ifdef BREAK_PREVIEW_HASH
#define COMPARES_PREVIEWED false
#else
#define COMPARES_PREVIEWED true
#endif

#ifdef BREAK_CONFIRM_ROUND
#define IS_COMMITTED IS_MAJORITY(received)
#else
#define IS_COMMITTED (received == TERM.members || IS_MAJORITY(confirming))
#endif

/* The order of CommitLogRecovery.continuing, among the logs that reach the leader's tree. Each criterion is one digit. */
#ifdef BREAK_HIGHEST_TERM
#define BY_TERM(log) 0
#else
#define BY_TERM(log) log.term
#endif
#ifdef BREAK_FURTHEST_CONFIRMED
#define BY_CONFIRMED(log) 0
#else
#define BY_CONFIRMED(log) MAX(log.confirmed, LENGTH(tree))
#endif
#define RANK(log) (1 + 32 * BY_TERM(log) + 16 * (log.changes != tree) + 4 * BY_CONFIRMED(log) + LENGTH(log.changes))

inline acknowledge() {
    TERM.ackChanges[_pid] = OWN.changes;
    TERM.ackConfirmed[_pid] = OWN.confirmed;
#ifdef SHOW_PREVIEW
    /* The first node's acknowledgements never leave it, so that it has to count its log. */
    TERM.ackChanges[0] = 0;
#endif
}

/* Finds the members that have acknowledged this node's log up to a position, and those that have also confirmed it. */
inline countAcks(position, comparesHash) {
    received = 0;
    confirming = 0;
    for (t : 1 .. lastTerm) {
        for (n : 0 .. NODES - 1) {
            if
            :: COUNTS_TERM(t) && (TERM.members & ONLY(n)) && LENGTH(terms[t].ackChanges[n]) >= position &&
                    (!comparesHash || PREFIX(terms[t].ackChanges[n], position) == PREFIX(OWN.changes, position)) ->
                received = received | ONLY(n);
                confirming = confirming | (terms[t].ackConfirmed[n] >= position) << n
            :: else
            fi
        }
    }
}

inline applyIfCommitted() {
    if
    :: IS_COMMITTED ->
        OWN.applied++;
        OWN.confirmed = MAX(OWN.confirmed, OWN.applied);
        tree = PREFIX(OWN.changes, OWN.applied);

        /* No two nodes apply different changes at one position. */
        assert(EXTENDS(history, tree) || EXTENDS(tree, history));
        history = MAX(history, tree);

        /* An applied change is in the later terms that have already begun. */
        for (t : OWN.term + 1 .. lastTerm) {
            assert(EXTENDS(terms[t].carried, tree))
        }
#ifdef SHOW_PREVIEW
        assert(received != ALL);
#endif
#ifdef SHOW_CONFIRMATION
        assert(received == TERM.members);
#endif
#ifdef SHOW_CARRIED
        assert(OWN.applied > LENGTH(TERM.carried));
#endif
        acknowledge()
    :: else
    fi
}

/* Merges states that differ only in terms which all members have left. */
inline forgetEndedTerms() {
    for (t : 1 .. lastTerm) {
        if
        :: logs[0].promised != t && logs[1].promised != t && logs[2].promised != t ->
            terms[t].members = 0;
#ifndef BREAK_EPOCH
            terms[t].base = 0;
            for (n : 0 .. NODES - 1) {
                terms[t].ackChanges[n] = 0;
                terms[t].ackConfirmed[n] = 0
            }
#endif
        :: else
        fi
    }
}

/*
 * Runs a round of hellos, if no log of the group is better than this node's. Ties thus go either way. The round is one step, because a log
 * does not change after its hello, and nobody adopts the term before all have promised it.
 */
inline recover(group) {
    tree = 0;
    for (n : 0 .. NODES - 1) {
        tree = ((group) & ONLY(n) -> MAX(tree, PREFIX(logs[n].changes, logs[n].applied)) : tree)
    }
    bestRank = 0;
    for (n : 0 .. NODES - 1) {
        rank = (((group) & ONLY(n)) && EXTENDS(logs[n].changes, tree) -> RANK(logs[n]) : 0);
        bestRank = MAX(bestRank, rank);
        ownRank = (n == _pid -> rank : ownRank)
    }

    /* An applied change is in every term that begins later. */
    assert(ownRank < bestRank || EXTENDS(OWN.changes, history));
    if
    :: ownRank == bestRank && lastTerm < TERMS ->
        lastTerm++;
        terms[lastTerm].members = group;
        terms[lastTerm].carried = OWN.changes;
        terms[lastTerm].base = LENGTH(tree);
        for (n : 0 .. NODES - 1) {
            logs[n].promised = ((group) & ONLY(n) -> lastTerm : logs[n].promised)
        }
        forgetEndedTerms();
        skip
    :: else
    fi
}

active [NODES] proctype member() {
    do
    :: d_step { recover(ALL) }
    :: d_step { recover(ALL - ONLY((_pid + 1) % NODES)) }
    :: d_step { recover(ALL - ONLY((_pid + 2) % NODES)) }

    /* Each member adopts the term in its own time, so the next recovery can interrupt this one. */
    :: d_step {
        OWN.term < OWN.promised ->
        OWN.term = OWN.promised;
        OWN.changes = TERM.carried;
        OWN.applied = TERM.base;
        OWN.confirmed = TERM.base;
        acknowledge()
    }

    :: d_step { MAY_RECEIVE(1) -> OWN.changes = APPENDED(OWN.changes, 1); acknowledge() }
    :: d_step { MAY_RECEIVE(2) -> OWN.changes = APPENDED(OWN.changes, 2); acknowledge() }
    :: d_step { MAY_RECEIVE(3) -> OWN.changes = APPENDED(OWN.changes, 3); acknowledge() }
#ifdef BREAK_STORE_FIRST
    /* The member acknowledges a change, and is killed before it has stored it. It takes no further part in the term. */
    :: d_step { MAY_RECEIVE(1) -> TERM.ackChanges[_pid] = APPENDED(OWN.changes, 1); OWN.promised = 0 }
#endif

    /* The others may seem late at any time, so that the member confirms what a majority has. */
    :: d_step {
        IS_IN_TERM && OWN.confirmed < LENGTH(OWN.changes) ->
        countAcks(OWN.confirmed + 1, COMPARES_DELIVERED);
        OWN.confirmed = OWN.confirmed + IS_MAJORITY(received);
        acknowledge()
    }

    /* ChangeCommitter.acknowledged counts plain acknowledgements and bundles. */
    :: d_step {
        HAS_PENDING ->
        countAcks(OWN.applied + 1, COMPARES_DELIVERED);
        applyIfCommitted()
    }

    /* ChangeCommitter.commitOwnChanges also counts a preview, and the writer's log in place of its acknowledgement. */
    :: d_step {
        HAS_PENDING && OWN.applied >= LENGTH(TERM.carried) ->
        countAcks(OWN.applied + 1, COMPARES_PREVIEWED);
        received = received | ONLY(_pid);
        confirming = confirming | (OWN.confirmed > OWN.applied) << _pid;
        applyIfCommitted()
    }
    od
}
