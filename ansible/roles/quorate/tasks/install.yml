---
- name: Create the directory of apt's keys
  ansible.builtin.file:
    path: /etc/apt/keyrings
    state: directory
    mode: "0755"

- name: Install the repository's key
  ansible.builtin.copy:
    src: "{{ quorate_repository_key }}"
    dest: /etc/apt/keyrings/quorate.asc
    owner: root
    group: root
    mode: "0644"
  register: _quorate_key

# With file:, apt keeps only a link to the index that it has verified. Whoever can write to the directory could then change the index and a
# package, and apt would install that.
- name: Add the repository
  ansible.builtin.copy:
    content: "deb [signed-by=/etc/apt/keyrings/quorate.asc] {{ quorate_repository_url | regex_replace('^file:', 'copy:') }} ./\n"
    dest: /etc/apt/sources.list.d/quorate.list
    owner: root
    group: root
    mode: "0644"
  register: _quorate_source

# The module apt cannot update one source strictly, and needs python3-apt, which a minimal Debian lacks. Without --error-on=any, apt only
# warns about a bad signature if it has an older index.
- name: Verify a new source
  when: _quorate_self.package != 'installed' or _quorate_key is changed or _quorate_source is changed
  block:
    - name: Fetch and verify the repository's index  # noqa: command-instead-of-module
      ansible.builtin.command: >-
        apt-get -q update --error-on=any --no-list-cleanup
        -o Dir::Etc::SourceList=/etc/apt/sources.list.d/quorate.list -o Dir::Etc::SourceParts=-
      changed_when: true
      register: _quorate_index
  rescue:
    # The next run would otherwise find the source unchanged, and accept it without a check.
    - name: Remove the repository again
      ansible.builtin.file:
        path: /etc/apt/sources.list.d/quorate.list
        state: absent

    - name: Refuse the repository
      ansible.builtin.fail:
        msg: "apt cannot verify the repository. Check quorate_repository_url and quorate_repository_key. {{ _quorate_index.stderr }}"

# An installed package is never touched, because an upgrade restarts the daemons.
- name: Install the package where it is missing
  when: _quorate_self.package != 'installed'
  environment:
    DEBIAN_FRONTEND: noninteractive
  block:
    - name: Finish an interrupted installation
      ansible.builtin.command: dpkg --configure --pending
      when: _quorate_self.package != ''
      changed_when: true

    - name: Fetch the indexes for the dependencies  # noqa: command-instead-of-module
      ansible.builtin.command: apt-get -q update
      changed_when: true

    - name: Install quorate  # noqa: command-instead-of-module
      ansible.builtin.command: apt-get -q -y --no-remove -o DPkg::Lock::Timeout=300 install quorate
      changed_when: true

- name: Predict the installation
  ansible.builtin.debug:
    msg: The package quorate would be installed.
  when: ansible_check_mode and _quorate_self.package != 'installed'
  changed_when: true

- name: Start the service that this host needs first
  ansible.builtin.systemd:
    name: "{{ 'pve-cluster' if inventory_hostname in quorate_nodes else 'corosync-qnetd' }}"
    enabled: true
    state: started
  when:
    # A member may have been stopped on purpose.
    - inventory_hostname not in _quorate_members | map(attribute='host') | list
    - _quorate_self.package == 'installed' or not ansible_check_mode
