BASED_ON = "bully"


class Node:
    def start(self):
        pass
