"""Tasks and workflows in many scopes for an hour: whether the owner's memory, files and disk use level off."""
