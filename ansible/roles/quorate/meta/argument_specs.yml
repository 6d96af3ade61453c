---
argument_specs:
  main:
    short_description: Install Quorate, create or join its cluster, and set up a QDevice and alerts
    options:
      quorate_cluster_name:
        description: The name of the cluster, in up to 15 letters, digits and hyphens.
        type: str
        required: true
      quorate_repository_url:
        description: The URL of a signed release directory.
        type: str
        required: true
      quorate_repository_key:
        description: The file on the controller that has the repository's public key, ASCII-armored.
        type: str
        required: true
      quorate_nodes:
        description: The inventory names of all nodes. The default is the group quorate_nodes.
        type: list
        elements: str
      quorate_links:
        description: This node's address on link 0, link 1 and so on. The default is one link, on the address of its host name.
        type: list
        elements: str
      quorate_qnetd_hosts:
        description: The inventory name of the qnetd host, or nothing for no QDevice. The default is the group quorate_qnetd.
        type: list
        elements: str
      quorate_qnetd_address:
        description: The address at which the nodes reach qnetd. The default is the address of its host name.
        type: str
      quorate_alerts:
        description: The targets of alerts, with the options of 'quorate alerts add'. Other targets are left alone.
        type: list
        elements: dict
        options:
          name:
            description: The name of the target.
            type: str
            required: true
          state:
            description: Whether the target must exist. The default is present.
            type: str
            choices: [present, absent]
          mail:
            description: Mail addresses, separated by commas.
            type: str
          command:
            description: The path of a program that every node has.
            type: str
          webhook:
            description: The URL to which alerts are posted.
            type: str
            no_log: true
          headers:
            description: "The webhook's headers, each as 'NAME: VALUE'."
            type: list
            elements: str
            no_log: true
          format:
            description: The format of the webhook's body, such as slack.
            type: str
          template:
            description: The text of the webhook's body, with placeholders. Tag it !unsafe, so that Ansible leaves them alone.
            type: str
            no_log: true
          heartbeat:
            description: The seconds between two heartbeats.
            type: int
