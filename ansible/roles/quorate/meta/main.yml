---
galaxy_info:
  role_name: quorate
  author: The Quorate authors
  description: Installs Quorate, creates or joins its cluster, and sets up a QDevice and alerts.
  license: Apache-2.0
  min_ansible_version: "2.14"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
dependencies: []
