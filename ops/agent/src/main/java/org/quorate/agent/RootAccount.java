package org.quorate.agent;

import org.jspecify.annotations.Nullable;
import org.quorate.posix.process.Pam;

/** Asks the machine about root's account. Each method returns the reason for a refusal, or {@code null}. */
interface RootAccount {
    RootAccount PAM = new RootAccount() {
        @Override
        public @Nullable String objectionToPassword(String password, String from) {
            return Pam.objection("quorate", "root", password, from);
        }

        @Override
        public @Nullable String objectionToUse(String from) {
            return Pam.accountObjection("quorate", "root", from);
        }
    };

    @Nullable
    String objectionToPassword(String password, String from);

    @Nullable
    String objectionToUse(String from);
}
